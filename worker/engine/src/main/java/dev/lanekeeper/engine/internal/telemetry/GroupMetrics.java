package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.engine.internal.operate.GroupCounts;
import dev.lanekeeper.engine.internal.store.GroupState;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumSet;

/**
 * Gauges for the latest counts of held messages and of waiting, parked and paused groups. The age
 * of the oldest held message keeps growing while the database is unreachable. Thread-safe.
 */
public final class GroupMetrics {
  private volatile GroupCounts counts = GroupCounts.empty();
  private volatile long countedAt = System.nanoTime();
  private volatile long exhaustedRedrives;

  public GroupMetrics(MeterRegistry registry) {
    for (GroupState state : EnumSet.of(GroupState.WAITING, GroupState.PARKED, GroupState.PAUSED)) {
      Metric.GROUPS.gauge(registry, () -> counts.groups().getOrDefault(state, 0L), state.label());
    }
    Metric.HELD.gauge(registry, () -> counts.held());
    Metric.DEAD_LETTERS.gauge(registry, () -> counts.dead());
    Metric.REDRIVEN.gauge(registry, () -> counts.redriven());
    Metric.INBOX_BYTES.gauge(registry, () -> counts.inboxBytes());
    Metric.REDRIVES_EXHAUSTED.gauge(registry, () -> exhaustedRedrives);
    Metric.HELD_OLDEST.gauge(registry, this::oldestHeld);
  }

  /** Updates the gauges with new counts. */
  public void update(GroupCounts latest) {
    countedAt = System.nanoTime();
    counts = latest;
  }

  /** Sets the number of groups that are still parked after their last automatic redrive. */
  public void setExhaustedRedrives(long groups) {
    exhaustedRedrives = groups;
  }

  private double oldestHeld() {
    double ageWhenCounted = counts.oldestHeld().toMillis() / 1e3;
    return ageWhenCounted == 0 ? 0 : ageWhenCounted + (System.nanoTime() - countedAt) / 1e9;
  }
}
