package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Remembers when the broker stored the messages that this worker has received. The database has
 * only the producer's time, which can be wrong, so it serves here to identify a message.
 * Thread-safe.
 */
public final class StoreTimes {

  /** The least recently used ones are forgotten. Those that wait longest are looked up often. */
  private static final int MAX_MESSAGES = 10_000;

  /** After this time, a message is finished, or late by its time in the database alone. */
  private static final Duration MAX_UNUSED = Duration.ofMinutes(6);

  private record Key(GroupKey group, Instant bornAt) {}

  private record Entry(Instant storedAt, long usedNanos) {}

  private final Map<Key, Entry> inDatabase = new LinkedHashMap<>(16, 0.75f, true);
  private final LongSupplier nanoTime;
  private Optional<Instant> earliest = Optional.empty();

  StoreTimes(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  synchronized void submitted(Envelope message) {
    Optional<Instant> stored = message.raw().storedAt();
    if (stored.isPresent() && earliest.map(stored.get()::isBefore).orElse(true)) {
      earliest = stored;
    }
  }

  /** Keeps the time of a message that has left the broker, and now waits in the database. */
  void ended(Envelope message, Outcome outcome) {
    if (outcome instanceof Outcome.Deferred
        || outcome instanceof Outcome.Held
        || outcome instanceof Outcome.Parked) {
      Key key = new Key(message.key(), message.raw().bornAt());
      message.raw().storedAt().ifPresent(time -> remember(key, time));
    }
  }

  private synchronized void remember(Key key, Instant time) {
    long now = nanoTime.getAsLong();
    inDatabase.put(key, new Entry(time, now));
    Iterator<Entry> leastRecent = inDatabase.values().iterator();
    while (now - leastRecent.next().usedNanos() > MAX_UNUSED.toNanos()
        || inDatabase.size() > MAX_MESSAGES) {
      leastRecent.remove();
    }
  }

  /** Returns the store time of a deferred or held message, if this worker remembers it. */
  public synchronized Optional<Instant> find(GroupKey group, Instant bornAt) {
    Key key = new Key(group, bornAt);
    Optional<Instant> storedAt = Optional.ofNullable(inDatabase.get(key)).map(Entry::storedAt);
    storedAt.ifPresent(time -> remember(key, time));
    return storedAt;
  }

  /** Returns the earliest store time among the messages that were submitted since the last call. */
  public synchronized Optional<Instant> takeEarliest() {
    Optional<Instant> taken = earliest;
    earliest = Optional.empty();
    return taken;
  }
}
