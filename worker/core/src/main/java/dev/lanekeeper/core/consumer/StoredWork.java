package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.background;
import static dev.lanekeeper.core.consumer.Task.urgent;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.GapTimeout;
import dev.lanekeeper.core.process.PendingWrites;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.group.GroupCounts;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.LongestBlockedGroup;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import dev.lanekeeper.core.telemetry.HeadOfLine;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Jdbi;

/**
 * Continues and counts the messages that wait in the database: deferred, held and parked ones.
 * Thread-safe.
 */
final class StoredWork {
  /** Counting reads every held message, so it becomes rarer as they grow, up to a limit. */
  private static final int COUNTED_PER_SECOND = 4_000;

  private static final int MAX_COUNT_SECONDS = 15;

  /** An idle consumer counts at most once in so many intervals. */
  private static final int IDLE_COUNT_ROUNDS = 4;

  private final Member member;
  private final Jdbi polling;
  private final Deferrals deferrals;
  private final WaitingMessages waiting;
  private final GapTimeout gapTimeout;
  private final PendingWrites pendingWrites;
  private final LaneScheduler lanes;
  private final ConsumerEvents events;
  private final Routine routine;
  private volatile GroupCounts counts = GroupCounts.EMPTY;
  private volatile List<LongestBlockedGroup> slowestHeld = List.of();

  StoredWork(
      Member member,
      Jdbi polling,
      Deferrals deferrals,
      WaitingMessages waiting,
      GapTimeout gapTimeout,
      PendingWrites pendingWrites,
      LaneScheduler lanes,
      ConsumerEvents events,
      Routine routine) {
    this.member = member;
    this.polling = polling;
    this.deferrals = deferrals;
    this.waiting = waiting;
    this.gapTimeout = gapTimeout;
    this.pendingWrites = pendingWrites;
    this.lanes = lanes;
    this.events = events;
    this.routine = routine;
  }

  List<Task> tasks() {
    BooleanSupplier isDue = routine.isDue(IDLE_COUNT_ROUNDS);
    return List.of(
        urgent("deferred messages", SECOND, lanes::continueDeferred)
            .onlyIf(this::hasDeferredWork)
            .atStop(this::releaseClaims),
        urgent("messages for other workers", SECOND, this::offerDeferred)
            .always()
            .onlyIf(() -> member.gate().state().yieldsToPeers() && !deferrals.isEmpty()),
        background(
                "held messages",
                SECOND,
                gapTimeout::resumeClosedGaps,
                () -> waiting.groupsToDrain().forEach(lanes::drain))
            .onlyIf(() -> member.has(Kind.NEXT_HELD)),
        // During a pause too, because they end the claims on calls that have not started.
        background("pending writes", SECOND.multipliedBy(2), pendingWrites::flush).always(),
        new Task(
                "blocked groups",
                false,
                () -> countInterval(counts),
                this::parkOverdueGaps,
                this::count)
            .onlyIf(() -> isDue.getAsBoolean() || areCountsChanging()));
  }

  /** Returns the counts of blocked groups and stored messages, as last read from the database. */
  GroupCounts counts() {
    return counts;
  }

  /** Returns the groups whose messages have waited longest, in memory or in the database. */
  HeadOfLine slowest() {
    return HeadOfLine.of(
        lanes.slowest(HeadOfLine.MAX_GROUPS), slowestHeld, deferrals.backlog().groups());
  }

  /** Logs the last known number of deferred messages. A stop must not wait for the database. */
  void logDeferred() {
    long deferred = deferrals.count();
    if (deferred > 0) {
      LogEvent.STOPPED_WITH_DEFERRED
          .line()
          .addKeyValue("count", deferred)
          .log(
              "consumer group {} had {} at the last count. The broker does not deliver them again, so"
                  + " only a worker with the same consumer group and schema applies them",
              member.consumerGroup(),
              CountText.of(deferred, "deferred message"));
    }
  }

  /** Parked groups alone change rarely, so idle consumers seldom count them. */
  private boolean areCountsChanging() {
    boolean hasBlocked = !counts.groups().isEmpty() || counts.dead() > 0;
    return member.has(Kind.BLOCKED) != hasBlocked
        || counts.groups().containsKey(GroupState.WAITING)
        || member.has(Kind.REQUEST);
  }

  private boolean hasDeferredWork() {
    return member.has(Kind.DEFERRED) || !deferrals.isEmpty();
  }

  /**
   * Frees the deferred groups. The new totals let a kept shipment follow as other workers make
   * room.
   */
  private void offerDeferred() {
    if (lanes.lanes() == 0) {
      releaseClaims();
    }
    deferrals.refresh();
  }

  private void releaseClaims() {
    if (!deferrals.isEmpty()) {
      deferrals.releaseAll();
    }
  }

  /** Parks groups that have waited too long for a missing message. */
  private void parkOverdueGaps() {
    if (counts.groups().containsKey(GroupState.WAITING)
        && member.gate().state().expectsMessages()) {
      gapTimeout.confirmReceiving();
      gapTimeout.parkOverdue();
    }
  }

  static Duration countInterval(GroupCounts counts) {
    return Duration.ofSeconds(Math.min(2 + counts.held() / COUNTED_PER_SECOND, MAX_COUNT_SECONDS));
  }

  private void count() {
    GroupQueries queries = new GroupQueries(polling, member.consumerGroup());
    counts = queries.counts();
    events.counted(counts);
    slowestHeld = counts.held() == 0 ? List.of() : queries.longestBlocked(HeadOfLine.MAX_GROUPS);
  }
}
