package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.Threads;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.sql.Connection;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A worker with --db-pool-size 2 and handlers that are slow for it. */
class SmallPoolIT {
  private static final int CONNECTIONS = 2;
  private static final int ORDERS = 8;
  private static final Duration POOL_TIMEOUT = Duration.ofMillis(250); // The least of HikariCP.
  private static final Duration HANDLER = Duration.ofMillis(150);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new Threads("").handlers(PoolSizes.handlers(DatabaseProduct.POSTGRESQL, 16, CONNECTIONS));
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final List<Throwable> fatal = new ArrayList<>();
  private final LaneScheduler lanes =
      new LaneScheduler(
          ProcessingFixture.CONSUMER_GROUP,
          TestParts.STRICT_LANES,
          fixture.processing(),
          new CrashDetection(System::nanoTime, () -> Set.of("crashed"), 32),
          threads,
          timer,
          System::nanoTime,
          fatal::add);
  private final CircuitBreaker outage =
      new CircuitBreaker(
          CircuitBreaker.Side.SETTLING,
          new Gate(),
          Duration.ZERO,
          System::nanoTime,
          new OutageLog());
  @AutoClose private final Scheduler scheduler = new Scheduler("", TimeSource.SYSTEM);
  private final Runnable maintenance =
      new Housekeeping(scheduler, new Gate(), outage, fatal::add)
          .add(
              Task.background(
                  "held messages",
                  Duration.ZERO,
                  () -> fixture.processing().waiting().groupsToDrain()));

  SmallPoolIT() {
    var pool = fixture.database().dataSource();
    pool.getHikariConfigMXBean().setConnectionTimeout(POOL_TIMEOUT.toMillis());
    pool.getHikariConfigMXBean().setMinimumIdle(CONNECTIONS);
    pool.getHikariConfigMXBean().setMaximumPoolSize(CONNECTIONS);
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Incident("threads-wait-for-a-connection")
  @Test
  void allMessagesSettleDuringMaintenanceWithoutAConnectionTimeout() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    fixture.handlerDoes((_, _) -> {
      assertThat(never.await(HANDLER.toMillis(), TimeUnit.MILLISECONDS)).isFalse();
      return Optional.empty();
    });
    List<CompletableFuture<Outcome>> outcomes =
        lanes
            .submit(
                IntStream.range(0, ORDERS)
                    .mapToObj(order -> lanes.envelope(sequenced("order-" + order, 1), () -> true))
                    .toList())
            .outcomes();
    CompletableFuture<Void> all =
        CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new));
    while (!all.isDone()) {
      maintenance.run();
      assertThat(outage.isOpen()).isFalse();
    }

    assertThat(outcomes)
        .allSatisfy(outcome -> assertThat(outcome.get()).isInstanceOf(Outcome.Applied.class));
    assertThat(fixture.failures()).isEmpty();
  }

  @Test
  void exhaustedPoolIsNotClassifiedAsAnOutage() throws Exception {
    var pool = fixture.database().dataSource();
    List<Connection> all = new ArrayList<>();
    Exception failure = null;
    while (failure == null) { // Evicted connections may still be among the first.
      try {
        all.add(pool.getConnection());
      } catch (SQLTransientConnectionException exhausted) {
        failure = exhausted;
      }
    }
    for (Connection connection : all) {
      connection.close();
    }
    assertThat(new FailureClassifier().isOutage(failure)).isFalse();
  }
}
