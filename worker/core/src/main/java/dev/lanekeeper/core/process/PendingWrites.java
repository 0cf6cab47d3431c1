package dev.lanekeeper.core.process;

import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.GroupKey;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Database writes that are retried until they succeed, even after this process has stopped working
 * on their message. An example is undoing a recorded attempt that must not count, so that an outage
 * does not use up the message's attempts. A group's writes run before its next attempt. Every write
 * must be idempotent. Thread-safe.
 */
public final class PendingWrites {
  private static final Logger log = LoggerFactory.getLogger(PendingWrites.class);

  private final FailureClassifier classifier = new FailureClassifier();
  private final Map<GroupKey, Queue<Runnable>> writes = new ConcurrentHashMap<>();

  void add(GroupKey key, Runnable write) {
    writes.compute(
        key,
        (_, earlier) -> {
          Queue<Runnable> queue = earlier == null ? new ConcurrentLinkedQueue<>() : earlier;
          queue.add(write);
          return queue;
        });
  }

  public int size() {
    return writes.values().stream().mapToInt(Queue::size).sum();
  }

  /**
   * Runs all writes. One that fails, for example because its row is locked, remains pending.
   *
   * @throws org.jdbi.v3.core.JdbiException if the database is unavailable
   */
  public void flush() {
    for (GroupKey key : writes.keySet()) {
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

  /** Runs the writes of a group in their order. One that throws remains pending. */
  void flush(GroupKey key) {
    Queue<Runnable> queue = writes.get(key);
    if (queue != null) {
      synchronized (queue) { // A write must not run again after the next attempt has begun.
        for (; !queue.isEmpty(); queue.remove()) {
          queue.element().run();
        }
      }
      writes.computeIfPresent(key, (_, left) -> left.isEmpty() ? null : left);
    }
  }
}
