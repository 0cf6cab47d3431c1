package dev.lanekeeper.core.store.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.consumer.ReceivingPeriods.Period;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * The gap timeout counts only time in which a worker was receiving, because a missing message
 * cannot arrive otherwise.
 */
class ReceivingPeriodsTest {
  private static final Duration TEN_MINUTES = Duration.ofMinutes(10);
  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  @Test
  void restartsAndOutagesDoNotCount() {
    assertThat(timeToReceiveForTenMinutes(period(10, 0))).contains(Duration.ofMinutes(10));
    assertThat(timeToReceiveForTenMinutes(period(4, 0), period(90, 60)))
        .contains(Duration.ofMinutes(66));
    assertThat(timeToReceiveForTenMinutes(period(4, 1), period(20, 14))).isEmpty();
    assertThat(timeToReceiveForTenMinutes()).isEmpty();
  }

  @Test
  void workersThatReceiveAtTheSameTimeCountOnce() {
    assertThat(timeToReceiveForTenMinutes(period(5, 0), period(6, 0), period(7, 0))).isEmpty();
    assertThat(timeToReceiveForTenMinutes(period(5, 0), period(6, 0), period(12, 3)))
        .contains(Duration.ofMinutes(10));
  }

  @ParameterizedTest
  @EachDatabase
  void confirmationsExtendThePeriodAndAPauseBeginsAnother(DatabaseProduct product) {
    ReceivingPeriods periods = new ReceivingPeriods();
    try (Database database = TestDatabases.create(product)) {
      database
          .jdbi()
          .useHandle(handle -> {
            periods.confirm(handle, "a");
            periods.confirm(handle, "a");
            assertThat(count(handle)).isEqualTo(1);
            assertThat(periods.elapsedTimeCovering(handle, "a", Duration.ofMinutes(1))).isEmpty();

            handle.execute(
                "update receiving_period set began_at = began_at - interval '2' hour,"
                    + " ended_at = ended_at - interval '1' hour");
            periods.confirm(handle, "a");
            assertThat(count(handle)).isEqualTo(2);
            assertThat(periods.elapsedTimeCovering(handle, "a", Duration.ofMinutes(30)))
                .hasValueSatisfying(back ->
                    assertThat(back).isBetween(Duration.ofMinutes(89), Duration.ofMinutes(91)));
            assertThat(periods.elapsedTimeCovering(handle, "b", Duration.ofMinutes(30))).isEmpty();
          });
    }
  }

  private static int count(Handle handle) {
    return handle.createQuery("select count(*) from receiving_period").mapTo(Integer.class).one();
  }

  private static Optional<Duration> timeToReceiveForTenMinutes(Period... latestFirst) {
    return ReceivingPeriods.elapsedTimeCovering(TEN_MINUTES, List.of(latestFirst));
  }

  /** Returns a period that began and ended the given numbers of minutes ago. */
  private static Period period(int began, int ended) {
    return new Period(
        NOW.minus(Duration.ofMinutes(began)), NOW.minus(Duration.ofMinutes(ended)), NOW);
  }
}
