package com.example.points;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.HandlerSettings;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.SentMessage;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import org.h2.jdbcx.JdbcDataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the handler in the real engine, on an in-memory database and without a broker. */
class PointsHandlerTest {
  private final JdbcDataSource dataSource = newDatabase();
  private final Handle database = Jdbi.open(dataSource);
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private final TestConsumer consumer = consumerWith(Map.of());

  @BeforeEach
  void createTable() throws IOException {
    database.createScript(Files.readString(Path.of("points.sql"))).execute();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void purchasesAddPointsAndRefundsSubtractThem() {
    consumer.deliver(message(PointsHandler.COMPLETED, "12.90"));
    consumer.deliver(message(PointsHandler.COMPLETED, "30"));
    assertThat(points()).isEqualTo(42);
    consumer.deliver(message(PointsHandler.REFUNDED, "12.90"));
    assertThat(points()).isEqualTo(30);
  }

  @Test
  void purchaseCountsOnceDespiteAFailureAndARedelivery() {
    TestMessage purchase = message(PointsHandler.COMPLETED, "30");
    consumer.failBeforeCommit(purchase);
    assertThat(consumer.deliver(purchase)).isEqualTo(DeliveryResult.APPLIED);
    assertThat(consumer.deliver(purchase)).isEqualTo(DeliveryResult.DUPLICATE);
    assertThat(points()).isEqualTo(30);
    assertThat(meters.counter("points.changes").count()).isEqualTo(1);
    assertThat(consumer.sent("balances"))
        .extracting(SentMessage::text)
        .containsExactly("{\"customer\":\"c-7\",\"points\":30}");
  }

  @Test
  void rateIsASetting() {
    consumerWith(Map.of("points-per-unit", "3")).deliver(message(PointsHandler.COMPLETED, "10"));
    assertThat(points()).isEqualTo(30);
  }

  @Test
  void refundBelowZeroIsDeclinedAndTheCustomerContinues() {
    consumer.deliver(message(PointsHandler.COMPLETED, "1"));
    consumer.deliver(message(PointsHandler.REFUNDED, "5"));
    consumer.deliver(message(PointsHandler.COMPLETED, "1"));
    assertThat(points()).isEqualTo(2);
  }

  @Test
  void unknownTypeIsRejected() {
    assertRejected(message("shop.purchase.returned.v1", "5"), "unknown type");
  }

  @Test
  void bodyThatIsNotAPurchaseIsRejected() {
    assertRejected(message(PointsHandler.COMPLETED, "1,5"), "no purchase");
  }

  @Test
  void amountOfMillionsOfDigitsIsRejected() {
    assertRejected(message(PointsHandler.COMPLETED, "7".repeat(3_000_000)), "too many digits");
  }

  @Test
  void amountOfEndlessDecimalsIsRejected() {
    assertRejected(message(PointsHandler.COMPLETED, "1e-999999999"), "too many digits");
  }

  @Test
  void amountBeyondAllBoundsIsRejected() {
    assertRejected(message(PointsHandler.COMPLETED, "1e999999999"), "too large");
  }

  @Test
  void workerFindsTheHandler() {
    assertThat(ServiceLoader.load(HandlerProvider.class))
        .extracting(HandlerProvider::name)
        .containsExactly("points");
  }

  private TestConsumer consumerWith(Map<String, String> settings) {
    return TestConsumer.withOutbox(
        dataSource, outbox -> new PointsHandler(HandlerSettings.of(settings), outbox, meters));
  }

  private void assertRejected(TestMessage message, String reason) {
    assertThat(consumer.deliver(message)).isEqualTo(DeliveryResult.PARKED);
    assertThat(consumer.failures().get(0))
        .isInstanceOf(RejectedMessageException.class)
        .hasMessageContaining(reason);
  }

  private long points() {
    return database.select("select points from points_account").mapTo(long.class).one();
  }

  private static TestMessage message(String type, String amount) {
    return TestMessage.event("c-7", type, "{\"customer\":\"c-7\",\"amount\":\"" + amount + "\"}");
  }

  private static JdbcDataSource newDatabase() {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";MODE=PostgreSQL");
    return source;
  }
}
