package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Database writes that are retried until they succeed, even after this process has stopped working
 * on their message. An example is undoing a recorded attempt that must not count, so that an outage
 * does not use up the message's attempts. Every write must be idempotent. Thread-safe.
 */
public final class PendingWrites {
  private static final Logger log = LoggerFactory.getLogger(PendingWrites.class);

  private final FailureClassifier classifier = new FailureClassifier();
  private final Map<Object, Runnable> writes = new ConcurrentHashMap<>();

  /** Adds a write, in place of an earlier one with the same key. */
  void add(Object key, Runnable write) {
    writes.put(key, write);
  }

  void cancel(Object key) {
    writes.remove(key);
  }

  public int size() {
    return writes.size();
  }

  /**
   * Runs all writes. One that fails, for example because its row is locked, remains pending.
   *
   * @throws org.jdbi.v3.core.JdbiException if the database is unavailable
   */
  public void flush() {
    for (Object key : writes.keySet()) {
      try {
        flush(key);
      } catch (RuntimeException failure) {
        if (classifier.isOutage(failure)) {
          throw failure;
        }
        log.debug("a write for {} remains pending", key, failure);
      }
    }
  }

  /** Runs the write with this key, if there is one. It remains pending if it throws. */
  void flush(Object key) {
    Runnable write = writes.get(key);
    if (write != null) {
      write.run();
      writes.remove(key, write);
    }
  }
}
