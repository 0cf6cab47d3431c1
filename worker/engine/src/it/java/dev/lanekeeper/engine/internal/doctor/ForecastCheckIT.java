package dev.lanekeeper.engine.internal.doctor;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.outbox.JdbcOutbox;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** 2,000 messages of 500 orders were applied in the last twelve hours. */
@ParameterizedClass
@EnumSource(
    value = DatabaseProduct.class,
    names = {"POSTGRESQL", "MARIADB"})
class ForecastCheckIT {
  @AutoClose private final ProcessingFixture fixture;

  ForecastCheckIT(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @Test
  void ordersThatNeverEndCostMostUntilTheyHaveARetention() throws SQLException {
    applyOrders(Messages::sequenced);

    withStatistics(this::assertSequencesCostMost);
  }

  private void assertSequencesCostMost() {
    SizeForecast forecast = check(Map.of()).read().orElseThrow();

    assertThat(forecast.daily().messages()).isBetween(3950.0, 4000.0);
    assertThat(forecast.daily().sequences()).isBetween(980.0, 1000.0);
    assertThat(forecast.daily().outboxGroups()).isEqualTo(24);
    assertThat(forecast.tables()).containsKey("worker").doesNotContainKey("effect_log");
    long inbox = requireNonNull(forecast.tables().get("inbox")).bytes();
    assertThat(forecast.bytesInAYear().get("inbox"))
        .as("seven days are 14 times as long")
        .isBetween(11 * inbox, 18 * inbox);
    assertThat(finding(Map.of()))
        .contains(
            "in a year (message_group", ", inbox_digest ", "--sequence-retention 90d saves most");
    assertThat(
            finding(
                Map.of(
                    CoreSettings.SEQUENCE_RETENTION, "90d", CoreSettings.INBOX_RETENTION, "60d")))
        .contains("--inbox-retention 4d saves most");
  }

  @Test
  void ordersWithoutSequenceNumbersExpire() throws SQLException {
    applyOrders((order, step) -> Messages.unsequenced(order, "step-" + step));

    withStatistics(this::assertGroupsExpire);
  }

  private void assertGroupsExpire() {
    assertThat(check(Map.of()).read().orElseThrow().daily().expiringGroups())
        .isBetween(980.0, 1000.0);
    assertThat(finding(Map.of())).contains("--group-retention 7d saves most");
    assertThat(finding(Map.of(CoreSettings.PURGE, "false"))).contains("--purge --inbox-retention");
  }

  private void applyOrders(BiFunction<String, Integer, RawMessage> message) throws SQLException {
    assertThat(finding(Map.of())).contains("0 messages a day").doesNotContain("saves");
    fixture.useBatchHandler((_, _) -> {});
    for (int step : List.of(1, 2, 3, 4)) {
      fixture.applyTogether(
          IntStream.range(0, 500)
              .mapToObj(order -> message.apply("order-" + order, step))
              .toList());
    }
    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> {
          new JdbcOutbox(fixture.database(), _ -> {}).send(handle, "events", "A", "t", "{}");
          handle.execute("update outbox set sent_at = current_timestamp");
          handle.execute("update inbox set settled_at = settled_at - interval '12' hour");
        });
  }

  /**
   * A session of PostgreSQL reports its inserts some seconds later. If an analysis has counted them
   * in between, they count twice until the next one.
   */
  private void withStatistics(Runnable assertions) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          fixture
              .database()
              .jdbi()
              .useHandle(TestDatabase.of(fixture.database().product())::analyze);
          assertions.run();
        });
  }

  private String finding(Map<Setting<?>, String> settings) {
    return check(settings).examine().get(0).line().toString();
  }

  private ForecastCheck check(Map<Setting<?>, String> settings) {
    BrokerConnection unused =
        BrokerConnection.of(ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:1").build());
    return new ForecastCheck(
        fixture.database(),
        CheckContext.of(new ConsumerSettings(settings), "test", "tests", unused, false, ""));
  }
}
