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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How old the numbers of the console can be. */
class QueryCacheTest {
  private final ExecutorService executor = Executors.newSingleThreadExecutor();
  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger reads = new AtomicInteger();
  private volatile CountDownLatch database = new CountDownLatch(0);
  private final QueryCache<Integer> cached = new QueryCache<>(this::read, executor, now::get);

  /** Takes a second, and as long as the database does not answer. */
  private int read() {
    try {
      database.await(10, TimeUnit.SECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    pass(Duration.ofSeconds(1));
    return reads.incrementAndGet();
  }

  private void pass(Duration time) {
    now.addAndGet(time.toNanos());
  }

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  @Test
  void slowQueryRestsForNineTimesAsLong() {
    assertThat(cached.get()).isEqualTo(1);
    await().until(cached::get, number -> number == 2); // The first one does not count.
    pass(Duration.ofSeconds(8));
    assertThat(cached.get()).isEqualTo(2);
    pass(Duration.ofSeconds(2));
    await().until(cached::get, number -> number == 3);
  }

  @Test
  void openPageDoesNotWaitForASlowDatabase() {
    cached.get();
    database = new CountDownLatch(1);
    assertThat(cached.get()).isEqualTo(1);
    database.countDown();
  }

  /** Somebody opens the console after an alert at night. */
  @Test
  void whoeverComesAfterALongTimeDoesNotSeeTheOldState() {
    cached.get();
    pass(Duration.ofHours(8));
    database = new CountDownLatch(1);
    // Later than an open page waits.
    CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS).execute(database::countDown);
    assertThat(cached.get()).isEqualTo(2);
  }
}
