package dev.lanekeeper.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.internal.runtime.EngineConsumer;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The background work of a whole consumer, on PostgreSQL and with default settings. */
@ExtendWith(BrokerExtension.class)
@Order(1) // It mostly waits, and other tests can use that time.
@Tag("long")
class IdleConsumerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Covers the interval of every task. There is only one, so no quiet moment can pass for it. */
  private static final Duration WINDOW = Duration.ofMinutes(1);

  private static final Duration START = Duration.ofSeconds(80);
  private static final List<String> PARKED = List.of("a", "b", "c", "d", "e");

  private final List<String> statements = new CopyOnWriteArrayList<>();
  private volatile long redrivenAt;
  private volatile boolean isFixed;

  @Test
  void idleConsumerIsQuietAndStartsARequestSoon(TestBroker broker) throws Exception {
    broker.createTopic("idle", 1);
    broker.createGroup("idle", true);
    try (Sender sender = new Sender(broker.endpoints(), "idle")) {
      sender.sendPlain("applied", "1", "1");
      PARKED.forEach(group -> sender.sendPlain(group, group, "2"));
    }
    try (ApplicationPool pool =
            ApplicationPool.open(
                ApplicationPool.Kind.HIKARI, TestDatabases.newUrl(DatabaseProduct.POSTGRESQL), 8);
        Lanekeeper keeper =
            Lanekeeper.builder(pool.dataSource())
                .broker(
                    ClientConfiguration.newBuilder()
                        .setEndpoints(broker.endpoints())
                        .enableSsl(false)
                        .build())
                .set("dedup-key", "key")
                .consumer("idle", "idle", consumer -> consumer.handler(this::handle))
                .build()) {
      keeper.migrate();
      EngineConsumer consumer = (EngineConsumer) keeper.consumer("idle");
      WorkerRuntime runtime = consumer.prepare();
      List.of(
              runtime.database().jdbi(),
              runtime.database().reading(),
              runtime.shared.polling(),
              runtime.shared.reserved())
          .forEach(this::record);
      keeper.start();
      await().atMost(TIMEOUT).until(() -> consumer.health().parkedGroups() == PARKED.size());
      await()
          .atMost(TIMEOUT)
          .until(() -> query(consumer, "select next_offset from queue_checkpoint").contains("6"));

      // The first audit and the first purge belong to the start.
      await().during(START).atMost(START.plus(TIMEOUT)).until(consumer.health()::isReady);
      assertThat(statementsPerSecond(consumer)).as(statements::toString).isBetween(1.0, 5.0);

      isFixed = true;
      // The median, because other tests share the processors.
      List<Duration> delays = new ArrayList<>();
      for (String group : PARKED) {
        delays.add(redrive(consumer, group));
      }
      Collections.sort(delays);
      assertThat(delays.get(delays.size() / 2)).as("%s", delays).isLessThan(Duration.ofSeconds(2));

      assertOneIdentity(consumer);
    }
  }

  /** Observes one window. It takes longer if other tests keep the processors busy. */
  private double statementsPerSecond(EngineConsumer consumer) {
    long start = System.nanoTime();
    statements.clear();
    await().during(WINDOW).atMost(WINDOW.plus(TIMEOUT)).until(consumer.health()::isReady);
    double perSecond = statements.size() * 1e9 / (System.nanoTime() - start);
    System.out.println("statements a second: " + perSecond);
    return perSecond;
  }

  /** Returns the time from the request to the handler's call. */
  private Duration redrive(EngineConsumer consumer, String group) throws Exception {
    long requestedAt = System.nanoTime();
    assertThat(consumer.operations("ann", "test").redriveWithResult(group).problem()).isEmpty();
    return Duration.ofNanos(redrivenAt - requestedAt);
  }

  private static void assertOneIdentity(EngineConsumer consumer) {
    assertThat(query(consumer, "select id from worker union select holder from purge_turn"))
        .containsExactly(consumer.prepare().member().id());
  }

  private Optional<String> handle(Message message, Handle handle) {
    if (isFixed) {
      redrivenAt = System.nanoTime();
    } else if (PARKED.contains(message.messageGroup())) {
      throw new RejectedMessageException("not yet");
    }
    return Optional.empty();
  }

  private void record(Jdbi jdbi) {
    jdbi.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            statements.add(context.getRawSql());
          }
        });
  }

  private static List<String> query(EngineConsumer consumer, String sql) {
    return TestDatabases.query(consumer.database().reading(), sql);
  }
}
