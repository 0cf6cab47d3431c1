package dev.lanekeeper.core.receive;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The core works without any feature. This module has none on its class path. */
class CoreLedgerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL);
  private final ScriptedConsumer broker = new ScriptedConsumer();
  private final SharedRuntime shared = new SharedRuntime(TimeSource.SYSTEM);
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();

  @Test
  void ledgerIsAppliedOnceAndInOrderAroundABrokenOrder() {
    database
        .jdbi()
        .useHandle(handle -> handle.execute("create table booking (number serial, entry text)"));
    deliver(sequenced("A", 1), sequenced("broken", 1), sequenced("A", 3), sequenced("broken", 2));
    deliver(sequenced("A", 1), sequenced("A", 2), sequenced("A", 4));
    WorkerRuntime worker = worker();

    worker.start();
    try {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> {
            assertThat(query("select entry from booking order by number"))
                .containsExactly("A1", "A2", "A3", "A4");
            assertThat(query("select name from message_group where state = 'parked'"))
                .containsExactly("broken");
            assertThat(broker.calls())
                .filteredOn(call -> call.startsWith("acknowledge"))
                .hasSize(7);
          });
    } finally {
      worker.stop();
      shared.stop(Deadline.after(TIMEOUT, System::nanoTime));
    }
    assertThat(fatal).isEmpty();
  }

  /** Fails once on each second entry, and always on the broken order. */
  private static Optional<String> book(Message message, Handle handle) {
    long sequence = message.sequence().orElseThrow();
    handle.execute("insert into booking (entry) values (?)", message.messageGroup() + sequence);
    if (message.messageGroup().equals("broken") || (sequence == 2 && message.attempt() == 1)) {
      throw new IllegalStateException("the booking fails");
    }
    return Optional.empty();
  }

  private WorkerRuntime worker() {
    ConsumerSettings settings =
        new ConsumerSettings(Map.of())
            .withDefault(CoreSettings.CONCURRENCY, 2)
            .withDefault(CoreSettings.MAX_ATTEMPTS, 2);
    return ScriptedWorkers.create(
        database, shared, broker, settings, CoreLedgerTest::book, fatal::add);
  }

  private void deliver(RawMessage... messages) {
    broker.delivers(Stream.of(messages).<MessageView>map(TestViews::view).toList());
  }

  private List<String> query(String sql) {
    return database.jdbi().withHandle(handle -> handle.select(sql).mapTo(String.class).list());
  }
}
