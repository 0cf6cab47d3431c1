package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.core.store.inbox.Fate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The totals of a worker's run. Immutable.
 *
 * @param fates the number of messages with each outcome
 * @param attempts the number of handler runs
 * @param busy the time from the first delivery to the last commit of a message's outcome
 */
public record Summary(Map<Fate, Long> fates, long attempts, Duration busy) {

  public Summary {
    fates = Map.copyOf(fates);
  }

  /** Returns the totals of this worker and another that ran at the same time. */
  public Summary plus(Summary other) {
    Map<Fate, Long> sums = new HashMap<>(fates);
    other.fates.forEach((fate, count) -> sums.merge(fate, count, Long::sum));
    return new Summary(
        sums, attempts + other.attempts, busy.compareTo(other.busy) > 0 ? busy : other.busy);
  }

  /** Returns the number of settled messages, that is, those whose outcome is committed. */
  public long settled() {
    return fates.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the messages settled per second, or 0 if none were settled. */
  public double perSecond() {
    return busy.isZero() ? 0 : settled() * 1e9 / busy.toNanos();
  }

  public long of(Fate fate) {
    return fates.getOrDefault(fate, 0L);
  }
}
