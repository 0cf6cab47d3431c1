package dev.lanekeeper.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Listeners with transactions of their own, in the library. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class BusyPoolIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Outlasts the claims of deferred groups and of calls, and the threshold of an outage. */
  private static final Duration BUSY_TIME = Duration.ofSeconds(16);

  private final String name = "busy-" + UUID.randomUUID();
  private final String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> latch = new CompletableFuture<>();
  private final TestBroker broker;
  @AutoClose private final Sender sender;

  BusyPoolIT(TestBroker broker) throws Exception {
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    this.broker = broker;
    this.sender = new Sender(broker.endpoints(), name);
  }

  @Test
  void instanceWhoseCallsFillItsPoolKeepsThemAndStaysHealthy() {
    try (ApplicationPool pool = pool();
        ApplicationPool otherPool = pool();
        Lanekeeper busy = builder(pool).build();
        Lanekeeper other = builder(otherPool).build()) {
      busy.start();
      sender.sendPlain("A", "a", "{}");
      sender.sendPlain("B", "b", "{}");
      await().atMost(TIMEOUT).until(() -> calls.size() == 2);
      other.start();

      await()
          .during(BUSY_TIME)
          .atMost(TIMEOUT)
          .until(() -> calls.size() == 2 && busy.consumer(name).health().isReady());
      latch.complete(true);

      await().atMost(TIMEOUT).until(() -> query("select fate from inbox").size() == 2);
      assertThat(calls).containsExactlyInAnyOrder("A", "B");
      assertThat(query("select id from worker where gone_at is not null")).isEmpty();
    }
  }

  @Test
  void callPastItsTimeoutKeepsItsPlaceAndCostsOthersNoAttempt() {
    try (ApplicationPool pool = pool();
        Lanekeeper keeper =
            builder(pool).set("concurrency", 1).set("handler-timeout", "1s").build()) {
      keeper.start();
      sender.sendPlain("A", "a", "{}");
      sender.sendPlain("B", "b", "{}");

      await().during(BUSY_TIME).atMost(TIMEOUT).until(() -> calls.equals(List.of("A")));
      latch.complete(true);

      await()
          .atMost(TIMEOUT)
          .until(() ->
              query("select attempts from inbox where message_group = 'B'").equals(List.of("1")));
    }
  }

  @Test
  void pauseEndsTheClaimsOnCallsThatHaveNotStarted() {
    String claims = "select event_id from effect where state = 'in_progress'";
    // Quick calls are claimed in advance. The first call that sees such claims waits.
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, url, 4)) {
      Jdbi jdbi = Jdbi.create(pool.dataSource());
      NonTransactionalHandler listener =
          message -> {
            if (TestDatabases.query(jdbi, claims).size() > 2) {
              calls.add(message.messageGroup());
              latch.join();
            }
          };
      try (Lanekeeper keeper = builder(pool, listener).set("concurrency", 1).build()) {
        keeper.start();
        await()
            .atMost(TIMEOUT)
            .until(() -> {
              IntStream.range(0, 32)
                  .forEach(i -> sender.sendPlain("group-" + i, UUID.randomUUID().toString(), "{}"));
              return !calls.isEmpty();
            });
        query(
            "insert into consumer_pause (consumer_group, author, reason, paused_at) values ('"
                + name
                + "', 'test', 'test', now()) returning author");
        await()
            .atMost(TIMEOUT)
            .until(() -> query("select state from worker").equals(List.of("paused")));
        latch.complete(true);
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(query(claims)).isEmpty());
      }
    }
  }

  private ApplicationPool pool() {
    return ApplicationPool.open(ApplicationPool.Kind.HIKARI, url, 2);
  }

  private Lanekeeper.Builder builder(ApplicationPool pool) {
    var listener =
        new NonTransactionalHandler() {
          @Override
          public void handle(Message message) {
            Jdbi.create(pool.dataSource())
                .useHandle(_ -> {
                  calls.add(message.messageGroup());
                  latch.join();
                });
          }

          @Override
          public Duration longestCall(Message message) {
            return Duration.ofSeconds(2);
          }
        };
    return builder(pool, listener);
  }

  private Lanekeeper.Builder builder(ApplicationPool pool, NonTransactionalHandler listener) {
    return Lanekeeper.builder(pool.dataSource())
        .set("mode", "pull")
        .set("name-server", broker.nameServer())
        .set("migrate", true)
        .consumer(name, name, consumer -> consumer.handler(listener));
  }

  private List<String> query(String sql) {
    return TestDatabases.query(Jdbi.create(url), sql);
  }
}
