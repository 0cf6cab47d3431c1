package dev.lanekeeper.spring.autoconfigure;

import static dev.lanekeeper.spring.autoconfigure.ShopService.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.RecordedLog;
import dev.lanekeeper.spring.TestApplications;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

/** Listeners of both steps in a running service on PostgreSQL, with the default pool. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RunningListenersIT {

  private static final int OLD_THREADS = 20;

  @AutoClose private final RecordedLog log = new RecordedLog();

  @AutoClose
  private final ShopService service =
      new ShopService(
          TestApplications.withoutJpa(
                  StepOne.class, StepTwo.class, BadRelease.class, StrictOne.class, StrictTwo.class)
              .initializers(_ -> log.attach())
              .properties(
                  "spring.datasource.url=" + TestApplications.newPostgresUrl(),
                  "lanekeeper.migrate=true",
                  "lanekeeper.max-attempts=1",
                  "lanekeeper.consumers.strict-one.one-at-a-time=true",
                  "lanekeeper.consumers.strict-two.one-at-a-time=true",
                  "lanekeeper.consumers.one.redrive-after=1s,1s,1s"));

  private final JdbcTemplate jdbc = service.bean(JdbcTemplate.class);

  static class Scripted {
    volatile ThrowingConsumer<MessageExt> script = _ -> {};

    @LaneHandler
    void on(MessageExt message) {
      script.accept(message);
    }
  }

  @LaneListener(topic = "one", consumerGroup = "one", transactional = false)
  static class StepOne extends Scripted {}

  @LaneListener(topic = "two", consumerGroup = "two")
  static class StepTwo extends Scripted {}

  @LaneListener(topic = "bad", consumerGroup = "bad")
  static class BadRelease extends Scripted {}

  @LaneListener(topic = "strict-one", consumerGroup = "strict-one", transactional = false)
  static class StrictOne extends Scripted {}

  @LaneListener(topic = "strict-two", consumerGroup = "strict-two")
  static class StrictTwo extends Scripted {}

  @ParameterizedTest
  @ValueSource(classes = {StrictOne.class, StrictTwo.class})
  void callsNeverOverlapInTheStrictMode(Class<? extends Scripted> listener) {
    String topic = requireNonNull(listener.getAnnotation(LaneListener.class)).topic();
    CountDownLatch mayEnd = new CountDownLatch(1);
    List<String> events = new CopyOnWriteArrayList<>();
    service.bean(listener).script =
        _ -> {
          events.add("begin");
          mayEnd.await();
          events.add("end");
        };

    List.of("ada", "bob", "cyd").forEach(customer -> service.send(topic, customer, "call"));
    try {
      await().during(Duration.ofMillis(500)).atMost(TIMEOUT).until(() -> !events.isEmpty());
      assertThat(service.query("select 1 from deferred_message where topic = ?", topic)).isEmpty();
    } finally {
      mayEnd.countDown();
    }

    await().atMost(TIMEOUT).until(() -> events.size() == 6);
    assertThat(events).containsExactly("begin", "end", "begin", "end", "begin", "end");
  }

  @Test
  void listenerThatOnlyFailsLeavesTheServiceReady() {
    service.bean(BadRelease.class).script =
        _ -> {
          throw new IOException("no column discount");
        };

    IntStream.range(0, 20).forEach(i -> service.send("bad", "b" + i, "call"));

    await()
        .atMost(TIMEOUT)
        .until(() ->
            log.linesWith("every message fails").stream()
                .anyMatch(line -> line.contains("discount")));
    await()
        .during(Duration.ofSeconds(1))
        .until(() -> service.bean(Lanekeeper.class).consumer("bad").health().isReady());
  }

  @Test
  void callsUseAllThreadsOnASmallerPoolAndRedrivesLeaveOneFree() {
    CountDownLatch calls = new CountDownLatch(OLD_THREADS);
    CountDownLatch redrives = new CountDownLatch(OLD_THREADS - 1);
    List<Integer> rounds = new CopyOnWriteArrayList<>();
    service.bean(StepOne.class).script =
        message -> {
          CountDownLatch all = message.getReconsumeTimes() == 0 ? calls : redrives;
          all.countDown();
          assertThat(all.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
          rounds.add(message.getReconsumeTimes());
          if (message.getReconsumeTimes() == 0) {
            throw new IOException("the service is down");
          }
        };

    IntStream.range(0, OLD_THREADS).forEach(i -> service.send("one", "c" + i, "call"));

    await().atMost(TIMEOUT).until(() -> rounds.size() == 2 * OLD_THREADS);
    assertThat(rounds).containsOnly(0, 1);
  }

  @Test
  void longCallRenewsItsClaimAndItsDeferredSuccessorFollows() {
    CountDownLatch mayEnd = new CountDownLatch(1);
    List<String> calls = new CopyOnWriteArrayList<>();
    service.bean(StepOne.class).script =
        message -> {
          mayEnd.await();
          calls.add(message.getTags() + new String(message.getBody(), UTF_8));
        };

    service.send("one", "slow", "a", "b");
    try {
      awaitRows(2, "deferred_message where message_group = 'slow'");
      awaitRows(1, "effect where message_group = 'slow'");
      jdbc.update("update effect set claimed_until = now() where message_group = 'slow'");
      awaitRows(
          1,
          "effect where message_group = 'slow' and claimed_until - now() between '110 s' and '130 s'");
    } finally {
      mayEnd.countDown();
    }

    awaitRows(2, "inbox where message_group = 'slow'");
    assertThat(calls).containsExactly("a{\"secret\":\"a\"}", "b{\"secret\":\"b\"}");
  }

  @Test
  void handlerThatWaitsForItsOwnLockIsReportedWithTheCause() {
    jdbc.execute("create table stock as select 1 as amount");
    TransactionTemplate separate =
        new TransactionTemplate(service.bean(PlatformTransactionManager.class));
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    service.bean(StepTwo.class).script =
        _ -> {
          if (log.linesWith("lock wait").isEmpty()) {
            jdbc.update("update stock set amount = 2");
            separate.executeWithoutResult(_ -> jdbc.update("update stock set amount = 3"));
          }
        };

    service.send("two", "ada", "sale");

    await().atMost(TIMEOUT).until(() -> !log.linesWith("lock wait").isEmpty());
    service.query(
        "select pg_cancel_backend(pid) from pg_stat_activity where datname = current_database() and query = 'update stock set amount = 3'");
    assertThat(log.linesWith("lock wait"))
        .singleElement()
        .asString()
        .contains("WARN", "message_group=ada", "REQUIRES_NEW");
  }

  @Test
  void threadKeepsTheJvmAliveUntilTheServiceStops() {
    Callable<Boolean> keepsAlive =
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread ->
                    thread.getName().equals("lanekeeper-keep-alive") && !thread.isDaemon());

    service.context().stop();
    await().atMost(TIMEOUT).until(() -> !keepsAlive.call());

    service.context().start();
    await().atMost(TIMEOUT).until(keepsAlive);
  }

  private void awaitRows(int count, String from) {
    await(from).atMost(TIMEOUT).until(() -> service.query("select 1 from " + from).size() == count);
  }
}
