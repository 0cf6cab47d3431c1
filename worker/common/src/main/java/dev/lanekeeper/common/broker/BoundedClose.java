package dev.lanekeeper.common.broker;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Closes a resource whose {@code close} may block forever, such as a RocketMQ client with an
 * unresponsive proxy, or a stalled database connection.
 */
public final class BoundedClose {
  private BoundedClose() {}

  /**
   * Closes the resource, and returns whether closing finished within the time limit. After the
   * limit, closing continues in a daemon thread. An exception from {@code close} is ignored,
   * because the caller cannot recover from it.
   */
  public static boolean close(AutoCloseable client, Duration limit) {
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          client.close();
          return true;
        });
    Thread.ofPlatform().daemon().name("bounded-close").start(task);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      return true;
    } catch (TimeoutException late) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
