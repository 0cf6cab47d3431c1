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
 * Caches the result of a slow query. Reading the cache starts a background refresh, unless one is
 * running or the query would then run more than 10% of the time. A caller waits briefly for the
 * refresh, and otherwise gets the previous result. If the cache has been unused for a while, that
 * result is outdated, and is not returned. Thread-safe.
 */
final class QueryCache<T> {
  /**
   * How long a caller waits for a refresh that has just begun. It is short, because a page reads
   * several caches in sequence.
   */
  private static final Duration REFRESH_WAIT = Duration.ofMillis(30);

  private static final int IDLE_TO_QUERY_RATIO = 9;

  /** The part of the first query that causes no pause, because it loads classes and connects. */
  private static final Duration STARTUP_TIME = Duration.ofSeconds(5);

  /**
   * How long the cache may be unused before its result is outdated. This exceeds the five-second
   * interval at which an open page polls the console.
   */
  private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(15);

  private final Supplier<T> query;
  private final Executor executor;
  private final LongSupplier nanoTime;
  private @Nullable CompletableFuture<T> running;
  private Optional<T> last = Optional.empty();
  private boolean isLastTooOld;
  private boolean hasFailed;
  private long refreshStart;
  private long nextRefreshAt;

  QueryCache(Supplier<T> query, Executor executor, LongSupplier nanoTime) {
    this.query = query;
    this.executor = executor;
    this.nanoTime = nanoTime;
    this.nextRefreshAt = nanoTime.getAsLong();
  }

  /** Returns the result, and waits for the query if there is no recent one. */
  T get() {
    return result(true).orElseThrow();
  }

  /** Returns the result, or empty if there is no recent one and the query is still running. */
  Optional<T> getIfReady() {
    return result(false);
  }

  private Optional<T> result(boolean needsResult) {
    Optional<T> recent;
    CompletableFuture<T> refresh;
    boolean waitsForQuery;
    synchronized (this) {
      if (running == null && last.isPresent() && nanoTime.getAsLong() - nextRefreshAt < 0) {
        return last;
      }
      refresh = startRefresh();
      recent = isLastTooOld ? Optional.empty() : last;
      // After a failure, the caller waits too, so that a lasting error is shown.
      waitsForQuery = recent.isEmpty() && (needsResult || hasFailed);
      if (!waitsForQuery && nanoTime.getAsLong() - refreshStart > REFRESH_WAIT.toNanos()) {
        return recent;
      }
    }
    try {
      return Optional.of(
          waitsForQuery
              ? refresh.get()
              : refresh.get(REFRESH_WAIT.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException slow) {
      return recent;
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
    var _ = startRefresh();
  }

  private synchronized CompletableFuture<T> startRefresh() {
    CompletableFuture<T> refresh = running;
    if (refresh == null) {
      refreshStart = nanoTime.getAsLong();
      isLastTooOld = refreshStart - nextRefreshAt > MAX_IDLE_TIME.toNanos();
      refresh = CompletableFuture.supplyAsync(this::read, executor);
      running = refresh;
    }
    return refresh;
  }

  private T read() {
    long start = nanoTime.getAsLong();
    boolean isFirst = true;
    boolean succeeded = false;
    try {
      T result = query.get();
      synchronized (this) {
        isFirst = last.isEmpty();
        last = Optional.of(result);
      }
      succeeded = true;
      return result;
    } finally {
      synchronized (this) {
        long end = nanoTime.getAsLong();
        long duration = Math.max(0, end - start - (isFirst ? STARTUP_TIME.toNanos() : 0));
        nextRefreshAt = end + IDLE_TO_QUERY_RATIO * duration;
        running = null;
        hasFailed = !succeeded;
      }
    }
  }
}
