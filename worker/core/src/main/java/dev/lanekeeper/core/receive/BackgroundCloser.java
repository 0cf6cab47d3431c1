package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.BoundedClose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Closes RocketMQ clients in the background, each with a time limit. Thread-safe. */
final class BackgroundCloser {

  /**
   * The time limit for closing a client. A push client first waits for its open long polls
   * (ops/rocketmq.md, "Long polls").
   */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(40);

  private final List<CompletableFuture<Void>> pending = new ArrayList<>();

  /** Starts closing a client, and returns immediately. */
  synchronized void add(AutoCloseable client) {
    pending.removeIf(CompletableFuture::isDone);
    pending.add(
        CompletableFuture.runAsync(
            () -> BoundedClose.close(client, CLOSE_TIMEOUT), BackgroundCloser::runInBackground));
  }

  private static void runInBackground(Runnable task) {
    Thread.ofPlatform().daemon().name("client-closer").start(task);
  }

  /** Waits until all clients are closed. Returns false after the time limit. */
  boolean await(Duration limit) {
    CompletableFuture<Void> all;
    synchronized (this) {
      all = CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new));
    }
    try {
      all.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException | TimeoutException late) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
