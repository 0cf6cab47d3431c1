package dev.lanekeeper.common.send;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Queues unconfirmed messages by message group. Only the head (oldest message) of each group can be
 * sent, and groups are served in the order in which they become ready. Empty groups take no memory.
 * Not thread-safe.
 */
final class GroupQueues<T extends Dispatchable> {
  private final Map<String, Deque<T>> groups = new HashMap<>();
  private final Deque<T> ready = new ArrayDeque<>();
  private int size;
  private long bytes;

  void add(T pending) {
    Deque<T> group =
        groups.computeIfAbsent(pending.message().messageGroup(), _ -> new ArrayDeque<>(2));
    group.add(pending);
    if (group.size() == 1) {
      ready.add(pending);
    }
    size++;
    bytes += pending.message().body().length;
  }

  /** Returns the head of the next group that has no message in flight. */
  Optional<T> next() {
    return Optional.ofNullable(ready.poll());
  }

  /** Removes a confirmed message, which makes its successor ready. */
  @SuppressWarnings("ReferenceEquality") // Equal messages can follow each other.
  void remove(T pending) {
    String name = pending.message().messageGroup();
    Deque<T> group = groups.get(name);
    if (group == null || group.poll() != pending) {
      throw new IllegalStateException("not the first of its group: " + pending);
    }
    if (group.isEmpty()) {
      groups.remove(name);
    } else {
      ready.add(group.getFirst());
    }
    size--;
    bytes -= pending.message().body().length;
  }

  int size() {
    return size;
  }

  long bytes() {
    return bytes;
  }
}
