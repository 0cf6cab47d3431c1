package dev.lanekeeper.engine.internal.consumer;

import static dev.lanekeeper.engine.internal.consumer.Task.SECOND;
import static dev.lanekeeper.engine.internal.consumer.Task.background;
import static dev.lanekeeper.engine.internal.consumer.Task.urgent;

import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.operate.request.AutomaticRedrives;
import dev.lanekeeper.engine.internal.operate.request.RecoveryRedrives;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.operate.request.RequestHandlers;
import dev.lanekeeper.engine.internal.operate.request.RequestRunner;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.schedule.Deadline;
import dev.lanekeeper.engine.internal.shared.Member;
import dev.lanekeeper.engine.internal.store.consumer.PendingWork.Kind;
import dev.lanekeeper.engine.internal.store.group.GroupCounts;
import dev.lanekeeper.engine.internal.store.group.GroupQueries;
import dev.lanekeeper.engine.internal.store.group.GroupState;
import dev.lanekeeper.engine.internal.store.group.LongestBlockedGroup;
import dev.lanekeeper.engine.internal.telemetry.HeadOfLine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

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

  final RequestRunner requests;
  private final ConsumerContext context;
  private final Processing processing;
  private final RequestActions actions;
  private final LaneScheduler lanes;

  private final AutomaticRedrives redrives;
  private volatile GroupCounts counts = GroupCounts.EMPTY;
  private volatile List<LongestBlockedGroup> slowestHeld = List.of();
  private volatile Optional<Deadline> nextRedrive = Optional.empty();

  StoredWork(ConsumerContext context, Pipeline pipeline, LaneScheduler lanes) {
    this.context = context;
    this.processing = pipeline.processing();
    this.actions = pipeline.actions();
    this.lanes = lanes;

    this.requests =
        new RequestRunner(
            context.database(),
            context.name(),
            context.member().id(),
            RequestHandlers.of(
                lanes, processing.failureRun(), () -> !context.gate().state().processes()),
            context.onFatal(),
            context::nanoTime);
    this.redrives =
        new AutomaticRedrives(
            context.database().jdbi(),
            context.name(),
            requests,
            actions,
            context.settings().redriveAfter());
  }

  List<Task> tasks() {
    Member member = context.member();
    BooleanSupplier hasNewsOrTurn = context.hasNewsOrTurn(IDLE_COUNT_ROUNDS);
    BooleanSupplier hasParkedNews = hasParkedNewsOrTurn();
    var recoveries =
        new RecoveryRedrives(context.name(), redrives, processing.failureRun(), context::nanoTime);
    return List.of(
        urgent("requests", SECOND.dividedBy(5), () -> requests.poll(actions))
            .onlyIf(() -> member.has(Kind.REQUEST) && requests.mayRun()),
        urgent("deferred messages", SECOND, lanes::continueDeferred)
            .onlyIf(this::hasDeferredWork)
            .atStop(this::releaseClaims),
        urgent("messages for other workers", SECOND, this::offerDeferred)
            .always()
            .interruptible()
            .onlyIf(
                () -> context.gate().state().yieldsToPeers() && !processing.deferrals().isEmpty()),
        background(
                "held messages",
                SECOND,
                processing.gapTimeout()::resumeClosedGaps,
                () -> processing.waiting().groupsToDrain().forEach(lanes::drain))
            .onlyIf(() -> member.has(Kind.NEXT_HELD)),
        // During a pause too, because they end the claims on calls that have not started.
        background("pending writes", SECOND.multipliedBy(2), processing.pendingWrites()::flush)
            .always(),
        new Task("blocked groups", false, this::countInterval, this::parkOverdueGaps, this::count)
            .onlyIf(() -> hasNewsOrTurn.getAsBoolean() || areCountsChanging()),
        background("rejected types", SECOND.multipliedBy(5), this::redriveKnownTypes)
            .onlyIf(hasParkedNewsOrTurn()),
        background("parked groups", SECOND.multipliedBy(5), this::redriveDueGroups)
            .onlyIf(() -> hasParkedNews.getAsBoolean() || isRedriveDue()),
        background("recoveries", SECOND.dividedBy(2), () -> recoveries.run(counts.recoverable())));
  }

  /** Returns the counts of blocked groups and stored messages, as last read from the database. */
  GroupCounts counts() {
    return counts;
  }

  /** Returns the groups whose messages have waited longest, in memory or in the database. */
  HeadOfLine slowest() {
    return HeadOfLine.of(
        lanes.slowest(HeadOfLine.MAX_GROUPS),
        slowestHeld,
        processing.deferrals().backlog().groups());
  }

  /** Parked groups alone change rarely, so idle consumers take turns to count them. */
  private boolean areCountsChanging() {
    boolean hasBlocked = !counts.groups().isEmpty() || counts.dead() > 0;
    return context.member().has(Kind.BLOCKED) != hasBlocked
        || counts.groups().containsKey(GroupState.WAITING)
        || context.member().has(Kind.REQUEST);
  }

  /** Like {@link ConsumerContext#hasNewsOrTurn}, but also true after the count has changed. */
  private BooleanSupplier hasParkedNewsOrTurn() {
    BooleanSupplier hasNewsOrTurn = context.hasNewsOrTurn();
    AtomicLong seen = new AtomicLong();
    return () -> {
      long parked = counts.groups().getOrDefault(GroupState.PARKED, 0L);
      return seen.getAndSet(parked) != parked || hasNewsOrTurn.getAsBoolean();
    };
  }

  private boolean isRedriveDue() {
    return nextRedrive.filter(due -> due.remaining().isZero()).isPresent();
  }

  private boolean hasDeferredWork() {
    return context.member().has(Kind.DEFERRED)
        || !processing.deferrals().isEmpty()
        || processing.deferrals().backlog().hasOlderWorker();
  }

  /**
   * Frees the deferred groups. The new totals let a kept batch follow as other workers make room.
   */
  private void offerDeferred() {
    if (lanes.lanes() == 0) {
      releaseClaims();
    }
    processing.deferrals().refresh();
  }

  private void releaseClaims() {
    if (!processing.deferrals().isEmpty()) {
      processing.deferrals().releaseAll();
    }
  }

  /** Parks groups that have waited too long for a missing message. */
  private void parkOverdueGaps() {
    if (counts.groups().containsKey(GroupState.WAITING)
        && context.gate().state().expectsMessages()) {
      processing.gapTimeout().confirmReceiving();
      processing.gapTimeout().parkOverdue();
    }
  }

  private Duration countInterval() {
    return Duration.ofSeconds(Math.min(2 + counts.held() / COUNTED_PER_SECOND, MAX_COUNT_SECONDS));
  }

  private void count() {
    GroupQueries queries = new GroupQueries(context.shared().polling(), context.name());
    counts = queries.counts();
    context.monitoring().consumerEvents.counted(counts);
    slowestHeld = counts.held() == 0 ? List.of() : queries.longestBlocked(HeadOfLine.MAX_GROUPS);
  }

  private void redriveKnownTypes() {
    context
        .definition()
        .knownTypes()
        .filter(types -> mayRedrive())
        .ifPresent(redrives::redriveKnownTypes);
  }

  private void redriveDueGroups() {
    long exhausted = 0;
    if (mayRedrive() && !context.settings().redriveAfter().isEmpty()) {
      nextRedrive = redrives.run().map(wait -> Deadline.after(wait, context::nanoTime));
      exhausted = redrives.exhausted();
    }
    context.monitoring().consumerEvents.setExhaustedRedrives(exhausted);
  }

  private boolean mayRedrive() {
    return counts.groups().containsKey(GroupState.PARKED) && requests.mayRun();
  }
}
