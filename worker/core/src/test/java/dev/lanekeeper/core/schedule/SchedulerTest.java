package dev.lanekeeper.core.schedule;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SchedulerTest {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  @AutoClose private final Scheduler scheduler = new Scheduler("test", TimeSource.SYSTEM);
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void jobContinuesAfterAFailure() {
    scheduler.repeat(
        true,
        () -> INTERVAL,
        () -> {
          if (runs.incrementAndGet() == 1) {
            throw new IllegalStateException("expected by the test");
          }
        });

    await().dontCatchUncaughtExceptions().until(() -> runs.get() > 1);
  }

  @Test
  void waitingJobsDoNotStopTheOthers() {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    for (int i = 0; i < 20; i++) {
      scheduler.repeat(true, () -> INTERVAL, release::join);
    }
    scheduler.repeat(false, () -> INTERVAL, runs::incrementAndGet);

    try {
      await().until(() -> runs.get() > 3);
    } finally {
      release.complete(true);
    }
  }
}
