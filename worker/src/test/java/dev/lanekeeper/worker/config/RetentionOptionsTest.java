package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.program.settings.SettingOptions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetentionOptionsTest {
  @Test
  void defaultsCoverTheRedeliveryHorizon() {
    assertThat(retention().retention())
        .contains(
            new Retention(
                Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), Optional.empty()));
    assertThat(retention("--purge", "--inbox-retention", "4d").retention())
        .contains(
            new Retention(
                Duration.ofDays(4), Duration.ofDays(90), Optional.empty(), Optional.empty()));
  }

  @Test
  void idsAndRecordsOfCallsMustCoverTheRedeliveryHorizon() {
    assertRefused("--id-retention 3 d 23 h", retention("--id-retention", "95h"));
    assertRefused("--inbox-retention 3 d 23 h", retention("--inbox-retention", "95h"));
    assertThat(retention("--group-retention", "1d").retention()).isPresent();
  }

  @Test
  void idsAreKeptAtLeastAsLongAsTheirRows() {
    assertThat(retention("--id-retention", "400d").retention().flatMap(Retention::ids))
        .contains(Duration.ofDays(400));
    assertThat(retention("--id-retention", "5d").retention().flatMap(Retention::ids))
        .contains(Duration.ofDays(7));
  }

  private static void assertRefused(String start, ConsumerSettings options) {
    assertThatThrownBy(options::retention)
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.CONFIGURATION))
        .hasMessageStartingWith(start + " is shorter than --redelivery-horizon")
        .hasMessageContaining("leave it out");
  }

  @Test
  void defaultsFollowALongerHorizon() {
    assertThat(retention("--redelivery-horizon", "100d").retention())
        .contains(
            new Retention(
                Duration.ofDays(100), Duration.ofDays(100), Optional.empty(), Optional.empty()));
  }

  @Test
  void purgingCanBeTurnedOff() {
    assertThat(retention("--no-purge", "--inbox-retention", "1s").retention()).isEmpty();
  }

  @Test
  void poolSizeDefaultsToConcurrencyPlusThreeAndIsAtLeastTwo() {
    assertThat(pool()).isEqualTo(19);
    assertThat(pool("--db-pool-size", "2")).isEqualTo(2);
    assertThatThrownBy(() -> pool("--db-pool-size", "1"))
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.USAGE))
        .hasMessage("--db-pool-size has to be at least 2, not 1");
  }

  @Test
  void oneConnectionIsReservedForMaintenance() {
    assertThat(PoolSizes.handlers(DatabaseProduct.POSTGRESQL, 16, 19)).isEqualTo(16);
    assertThat(PoolSizes.handlers(DatabaseProduct.POSTGRESQL, 16, 17)).isEqualTo(16);
    assertThat(PoolSizes.handlers(DatabaseProduct.POSTGRESQL, 16, 16)).isEqualTo(15);
    assertThat(PoolSizes.handlers(DatabaseProduct.POSTGRESQL, 16, 2)).isEqualTo(1);
    assertThat(PoolSizes.handlers(DatabaseProduct.POSTGRESQL, 1, 2)).isEqualTo(1);
  }

  @Test
  void embeddedDatabaseRunsOneHandlerAtATime() {
    assertThat(PoolSizes.handlers(DatabaseProduct.H2, 16, 19)).isEqualTo(1);
  }

  private static ConsumerSettings retention(String... arguments) {
    return BoundsTest.parse(SettingOptions.mixin(CoreSettings.storage()), arguments);
  }

  private static int pool(String... arguments) {
    return PoolSizes.of(BoundsTest.parse(SettingOptions.mixin(CoreSettings.storage()), arguments));
  }
}
