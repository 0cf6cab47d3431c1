package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how stale the console's cached figures can become. */
class QueryCacheTest {
  private final ExecutorService executor = Executors.newSingleThreadExecutor();
  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger reads = new AtomicInteger();
  private volatile CountDownLatch database = new CountDownLatch(0);
  private final QueryCache<Integer> cached = new QueryCache<>(this::read, executor, now::get);

  /** Blocks until the simulated database responds, and advances the clock by one second. */
  private int read() {
    try {
      database.await(10, TimeUnit.SECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    advanceClock(Duration.ofSeconds(1));
    return reads.incrementAndGet();
  }

  private void advanceClock(Duration time) {
    now.addAndGet(time.toNanos());
  }

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  @Test
  void refreshIsDelayedByNineTimesTheQueryDuration() {
    assertThat(cached.get()).isEqualTo(1);
    await().until(cached::get, number -> number == 2); // The first query causes no delay.
    advanceClock(Duration.ofSeconds(8));
    assertThat(cached.get()).isEqualTo(2);
    advanceClock(Duration.ofSeconds(2));
    await().until(cached::get, number -> number == 3);
  }

  @Test
  void slowFirstQueryIsNotRepeatedAtOnce() {
    Supplier<Integer> slow =
        () -> {
          advanceClock(Duration.ofSeconds(20));
          return reads.incrementAndGet();
        };
    QueryCache<Integer> large = new QueryCache<>(slow, executor, now::get);

    assertThat(large.get()).isEqualTo(1);
    advanceClock(Duration.ofMinutes(2));
    assertThat(large.get()).isEqualTo(1);
    advanceClock(Duration.ofSeconds(20));
    await().until(large::get, number -> number == 2);
  }

  @Test
  void openPageDoesNotWaitForASlowDatabase() {
    cached.get();
    database = new CountDownLatch(1);
    assertThat(cached.get()).isEqualTo(1);
    database.countDown();
  }

  /** For example, an operator opens the console after an alert at night. */
  @Test
  void firstRequestAfterALongIdleTimeWaitsForFreshData() {
    cached.get();
    advanceClock(Duration.ofHours(8));
    database = new CountDownLatch(1);
    // Responds only after an open page would have stopped waiting.
    CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS).execute(database::countDown);
    assertThat(cached.get()).isEqualTo(2);
  }
}
