package dev.lanekeeper.worker.console;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the result of a slow query. A caller triggers a refresh, but only one runs at a time, and
 * refreshes take at most a tenth of the time. Callers wait briefly for a refresh and then get the
 * previous result. After an idle period that result is too old, and callers wait for the new one.
 * Thread-safe.
 */
final class QueryCache<T> {
  /** The wait is short, because a page reads several caches in sequence. */
  private static final long REFRESH_WAIT_MILLIS = 30;

  private static final int IDLE_TO_QUERY_RATIO = 9;

  /**
   * The idle period after which a result is too old. It is longer than the five seconds between the
   * refreshes of an open page.
   */
  private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(15);

  private final Supplier<T> query;
  private final Executor executor;
  private final LongSupplier nanoTime;
  private @Nullable CompletableFuture<T> running;
  private Optional<T> last = Optional.empty();
  private boolean isLastTooOld;
  private long nextRefreshAt;

  QueryCache(Supplier<T> query, Executor executor, LongSupplier nanoTime) {
    this.query = query;
    this.executor = executor;
    this.nanoTime = nanoTime;
    this.nextRefreshAt = nanoTime.getAsLong();
  }

  /** Returns the result. The first call waits for the query. */
  T get() {
    Optional<T> previous;
    boolean hasUsableResult;
    CompletableFuture<T> refresh;
    synchronized (this) {
      previous = last;
      if (running == null && previous.isPresent() && nanoTime.getAsLong() - nextRefreshAt < 0) {
        return previous.get();
      }
      refresh = startRefresh();
      hasUsableResult = previous.isPresent() && !isLastTooOld;
    }
    try {
      return hasUsableResult
          ? refresh.get(REFRESH_WAIT_MILLIS, TimeUnit.MILLISECONDS)
          : refresh.get();
    } catch (TimeoutException slow) {
      return previous.orElseThrow();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", interrupted);
    } catch (ExecutionException failure) {
      throw failure.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failure.getCause());
    }
  }

  void prepare() {
    var unused = startRefresh();
  }

  private synchronized CompletableFuture<T> startRefresh() {
    CompletableFuture<T> refresh = running;
    if (refresh == null) {
      isLastTooOld = nanoTime.getAsLong() - nextRefreshAt > MAX_IDLE_TIME.toNanos();
      refresh = CompletableFuture.supplyAsync(this::read, executor);
      running = refresh;
    }
    return refresh;
  }

  private T read() {
    long start = nanoTime.getAsLong();
    boolean isFirst = true;
    try {
      T result = query.get();
      synchronized (this) {
        isFirst = last.isEmpty();
        last = Optional.of(result);
      }
      return result;
    } finally {
      synchronized (this) {
        long end = nanoTime.getAsLong();
        // The first query also loads classes and connects, so its duration is ignored.
        nextRefreshAt = isFirst ? end : end + IDLE_TO_QUERY_RATIO * (end - start);
        running = null;
      }
    }
  }
}
