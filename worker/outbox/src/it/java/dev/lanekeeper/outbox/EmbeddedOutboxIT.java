package dev.lanekeeper.outbox;

import static dev.lanekeeper.outbox.TestOutbox.TOPIC;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendPolicy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** An application that sends through the outbox and runs the relay itself. */
@ParameterizedClass
@EnumSource(DatabaseProduct.class)
class EmbeddedOutboxIT {
  private static final Duration NEVER = Duration.ofDays(1);

  private final TestOutbox tables;
  private final BlockingQueue<EventMessage> sent = new LinkedBlockingQueue<>();

  EmbeddedOutboxIT(DatabaseProduct product) {
    tables = new TestOutbox(product);
  }

  @AfterEach
  void close() {
    tables.close();
  }

  @Test
  void commitWakesTheRelayAndRollbackSendsNothing() throws Exception {
    try (EmbeddedRelay relay = startRelay(Set.of(TOPIC))) {
      Outbox outbox = new JdbcOutbox(tables.database(), relay::wake);
      for (int sequence = 1; sequence <= 10; sequence++) {
        tables
            .elsewhere()
            .useTransaction(handle -> {
              outbox.send(handle, TOPIC, "ada", "lost", "{}");
              handle.rollback();
            });
        send(outbox);

        EventMessage message = nextSent();
        assertThat(message.sequence()).isEqualTo(sequence);
        assertThat(message.tag()).isEqualTo("purchase");
      }
    }
    assertThat(tables.query("select sequence from outbox where sent_at is null")).isEmpty();
  }

  @Test
  void relayFindsTheTopicsOfAnEarlierRun() throws Exception {
    send(withoutRelay());

    EmbeddedRelay relay = startRelay(Set.of());
    try (relay) {
      assertThat(nextSent().messageGroup()).isEqualTo("ada");
    }
  }

  @Test
  void concurrentTransactionsGetConsecutiveNumbers() throws Exception {
    Outbox outbox = withoutRelay();
    ExecutorService threads = Executors.newFixedThreadPool(4);
    List<Long> numbers = new ArrayList<>();
    try {
      for (Future<Long> number :
          threads.invokeAll(
              Stream.<Callable<Long>>generate(() -> () -> send(outbox)).limit(40).toList())) {
        numbers.add(number.get());
      }
    } finally {
      threads.shutdownNow();
    }

    assertThat(numbers)
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 40).boxed().toList());
  }

  @Test
  void ignoredDuplicateIdLeavesNoGap() throws SQLException {
    Outbox outbox = withoutRelay();
    OutboxMessage message =
        OutboxMessage.builder(TOPIC, "ada", "purchase", new byte[1]).id("same").build();
    tables.elsewhere().useTransaction(handle -> outbox.send(handle, message));
    tables
        .elsewhere()
        .useTransaction(handle ->
            assertThatThrownBy(() -> outbox.send(handle, message))
                .isInstanceOf(SQLException.class));

    assertThat(send(outbox)).isEqualTo(2);
  }

  @Test
  void mistakesFailBeforeAnythingIsWritten() {
    Outbox outbox = withoutRelay();
    tables
        .elsewhere()
        .useHandle(handle ->
            assertThatThrownBy(() -> outbox.send(handle, TOPIC, "ada", "t", "{}"))
                .hasMessageContaining("without a transaction"));
    tables
        .elsewhere()
        .useTransaction(handle -> {
          assertThatThrownBy(() -> outbox.send(handle, "a b", "ada", "t", "{}"))
              .hasMessageContaining("a topic has");
          assertThatThrownBy(() -> outbox.send(handle, TOPIC, "a".repeat(64), "t", "{}"))
              .hasMessageContaining("at most 63");
          assertThatThrownBy(() -> outbox.send(handle, TOPIC, "ada", "t", ""))
              .hasMessageContaining("body: empty");
        });

    assertThat(tables.query("select topic from outbox_group")).isEmpty();
  }

  @Test
  void relayThatCannotConnectRecordsItsError() throws Exception {
    send(withoutRelay());

    try (EmbeddedRelay relay =
        new EmbeddedRelay(
            tables.database(),
            Set.of(),
            _ -> {
              throw new ProgramException(ErrorCategory.UNAVAILABLE, "no such topic");
            },
            () -> true,
            System::nanoTime)) {
      relay.start();
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() ->
              assertThat(OutboxBacklog.read(tables.jdbi()).get(0).lastError())
                  .contains("no such topic"));
    }
  }

  private Outbox withoutRelay() {
    return new JdbcOutbox(tables.database(), _ -> {});
  }

  private long send(Outbox outbox) throws SQLException {
    return tables
        .elsewhere()
        .inTransaction(handle -> outbox.send(handle, TOPIC, "ada", "purchase", "{}"));
  }

  private EventMessage nextSent() throws InterruptedException {
    return requireNonNull(sent.poll(30, TimeUnit.SECONDS), "nothing was sent");
  }

  /** Starts a relay that does not poll. */
  private EmbeddedRelay startRelay(Set<String> topics) {
    MessageSender sender =
        message -> {
          sent.add(message);
          return CompletableFuture.completedFuture(new Receipt.Stored("id", 0, 0));
        };
    EmbeddedRelay relay =
        new EmbeddedRelay(
            tables.database(),
            topics,
            topic ->
                new EmbeddedRelay.Destination(
                    sender,
                    new ClientStart(
                        Endpoints.parse("127.0.0.1:8081"),
                        false,
                        false,
                        topic,
                        Optional.empty(),
                        NEVER),
                    SendPolicy.of(4),
                    new RelaySettings(
                        topic,
                        QueueSelector.PROXY,
                        100,
                        NEVER,
                        NEVER,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())),
            () -> true,
            System::nanoTime);
    relay.start();
    return relay;
  }
}
