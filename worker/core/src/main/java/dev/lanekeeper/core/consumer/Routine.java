package dev.lanekeeper.core.consumer;

import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.shared.SharedDatabase;
import dev.lanekeeper.core.telemetry.Activity;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Creates the conditions that keep the tasks of an idle consumer away from the database. Each
 * condition belongs to one task. Thread-safe.
 */
public final class Routine {
  private final Activity activity;
  private final Member member;
  private final SharedDatabase shared;

  Routine(Activity activity, Member member, SharedDatabase shared) {
    this.activity = activity;
    this.member = member;
    this.shared = shared;
  }

  /** Returns whether a message came or a worker changed since the condition's last call. */
  BooleanSupplier hasNews() {
    AtomicLong seen = new AtomicLong();
    return () -> {
      long latest = activity.lastDelivery() + member.changes();
      return seen.getAndSet(latest) != latest;
    };
  }

  /** Like {@link #hasNews}, but also true now and then, for one idle consumer after the other. */
  public BooleanSupplier isDue() {
    return isDue(1);
  }

  /** Like {@link #isDue()}, with at least this many calls between two runs without news. */
  BooleanSupplier isDue(int minRounds) {
    BooleanSupplier hasNews = hasNews();
    AtomicLong round = new AtomicLong();
    return () ->
        hasNews.getAsBoolean() || shared.isRoutineDue(member, round.incrementAndGet(), minRounds);
  }
}
