package dev.lanekeeper.engine.internal.lane;

import dev.lanekeeper.engine.internal.process.CrashDetection;
import dev.lanekeeper.engine.internal.process.HandlerSlot;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.process.ProcessingState;
import dev.lanekeeper.engine.internal.process.SharedTransaction;
import dev.lanekeeper.engine.internal.process.failure.GroupFullException;
import dev.lanekeeper.engine.internal.store.DeferredMessages;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.trace.DeliveryTrace;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the next ready lane, runs one turn, and reports the result to {@link Lanes}. A turn makes
 * one attempt on the lane's next message, applies several messages in one shared transaction, or
 * starts to load the deferred messages of one or more groups. Thread-safe.
 */
final class TurnRunner {

  private static final Logger log = LoggerFactory.getLogger(TurnRunner.class);

  /**
   * How often a lane with unacknowledged messages checks whether another worker has finished the
   * group's deferred messages, which must be processed first.
   */
  private static final Duration CLAIM_POLL_INTERVAL = Duration.ofMillis(50);

  private static final Duration STORE_POLL_INTERVAL = Duration.ofMillis(5);

  /**
   * The delay after a failed load. It is random, so that groups that failed together because of one
   * locked row try again separately.
   */
  private static final IntervalFunction LOAD_RETRY_INTERVAL =
      IntervalFunction.ofRandomized(Duration.ofMillis(500));

  /**
   * If a turn takes longer than this, shared transactions are disabled for a while, because a slow
   * handler delays all groups in its transaction.
   */
  private static final Duration SLOW_TURN_THRESHOLD = Duration.ofSeconds(1);

  private static final Duration SHARING_SUSPENSION = Duration.ofSeconds(10);

  private final Lanes lanes;
  private final WorkerPool pool;
  private final Processing processing;
  private final CrashDetection crashDetection;
  private final Throttle throttle;
  private final ScheduledExecutorService timer;
  private final LongSupplier nanoTime;
  private volatile long sharingResumesAt;

  TurnRunner(
      Lanes lanes,
      WorkerPool pool,
      Processing processing,
      CrashDetection crashDetection,
      Throttle throttle,
      ScheduledExecutorService timer,
      LongSupplier nanoTime) {
    this.lanes = lanes;
    this.pool = pool;
    this.processing = processing;
    this.crashDetection = crashDetection;
    this.throttle = throttle;
    this.timer = timer;
    this.nanoTime = nanoTime;
    this.sharingResumesAt = nanoTime.getAsLong();
  }

  void runNext(WorkerPool.Slot slot) {
    long start = nanoTime.getAsLong();
    boolean mayShare = start - sharingResumesAt >= 0 && !throttle.isEnabled() && !lanes.isHalted();
    List<Lanes.Turn> turns = lanes.take(mayShare ? processing.shared().maxMessages() : 1);
    if (turns.isEmpty()) {
      return; // Another thread has already taken the ready lane into a shared turn.
    }
    slot.onAbandon(() -> putBack(turns));
    Lanes.Turn first = turns.get(0);
    LaneTask task = first.tasks().get(0);
    if (task instanceof LaneTask.LoadDeferred) {
      loadDeferred(turns);
    } else if (turns.size() > 1 || first.tasks().size() > 1) {
      runShared(turns, slot);
    } else if (task instanceof MessageTask message) {
      attempt(
          first,
          message.state(),
          slot,
          () ->
              message
                  .trace()
                  .within(() -> processing.processor().process(message.raw(), message.state())));
    } else if (task instanceof LaneTask.NextHeld held) {
      attempt(
          first,
          held.state(),
          slot,
          () -> processing.heldMessages().drainNext(first.key(), held.state()));
    }
    long end = nanoTime.getAsLong();
    if (end - start > SLOW_TURN_THRESHOLD.toNanos()) {
      sharingResumesAt = end + SHARING_SUSPENSION.toNanos();
    }
  }

  private void attempt(
      Lanes.Turn turn, ProcessingState state, HandlerSlot slot, Supplier<Outcome> attempt) {
    if (!throttle.awaitStart(slot) || !state.hasLease()) {
      processing.processor().handBack(state);
      lanes.end(turn, new Outcome.Unprocessed());
      return;
    }
    state.setSlot(slot);
    Outcome outcome = attempt.get();
    if (outcome instanceof Outcome.TryAgain retry) {
      state
          .deferredCopy()
          .ifPresent(copy -> processing.deferrals().postpone(turn.key(), copy, retry));
      boolean isFull = retry.cause() instanceof GroupFullException;
      lanes.sleep(turn.key(), retry.delay(), state.waitsForEnvironment() && !isFull, isFull);
      wakeAfter(turn.key(), retry.delay());
    } else {
      lanes.end(turn, outcome);
    }
  }

  private void runShared(List<Lanes.Turn> turns, HandlerSlot slot) {
    List<SharedTransaction.Part> parts =
        turns.stream()
            .flatMap(turn -> turn.tasks().stream())
            .map(MessageTask.class::cast)
            .map(message -> new SharedTransaction.Part(message.raw(), message.state()))
            .toList();
    parts.forEach(part -> part.state().setSlot(slot));
    if (processing.shared().apply(parts)) {
      turns.forEach(turn -> lanes.end(turn, new Outcome.Applied(false)));
    } else {
      putBack(turns);
    }
  }

  private void putBack(List<Lanes.Turn> turns) {
    turns.forEach(turn -> lanes.putBack(turn.key()));
  }

  private void loadDeferred(List<Lanes.Turn> turns) {
    List<GroupKey> keys = new ArrayList<>();
    turns.forEach(turn -> ifLoadable(turn.key(), request -> keys.add(turn.key())));
    if (keys.isEmpty()) {
      return;
    }
    // Most groups have caught up, so find and release those together.
    List<GroupKey> caughtUp;
    try {
      caughtUp = processing.deferrals().releaseEmpty(keys);
    } catch (RuntimeException failure) {
      keys.forEach(key -> loadFailed(key, failure));
      return;
    }
    for (GroupKey key : keys) {
      if (caughtUp.contains(key) || lanes.isHalted()) {
        lanes.loaded(key, List.of());
      } else {
        // A load can wait for a claim that a frozen worker has locked, so each is a separate task.
        pool.execute(slot -> ifLoadable(key, request -> load(key, request)));
      }
    }
  }

  /** Runs the action if the group may be loaded now. Otherwise ends the group's turn. */
  private void ifLoadable(GroupKey key, Consumer<Lanes.LoadRequest> action) {
    if (lanes.isHalted()) {
      lanes.loaded(key, List.of());
    } else {
      lanes.toLoad(key).ifPresentOrElse(action, () -> loadLater(key, STORE_POLL_INTERVAL));
    }
  }

  private void load(GroupKey key, Lanes.LoadRequest request) {
    Optional<List<DeferredMessages.Row>> page;
    try {
      page = processing.deferrals().load(key, request.settled());
    } catch (RuntimeException failure) {
      loadFailed(key, failure);
      return;
    }
    List<DeferredMessages.Row> rows = page.orElse(List.of());
    if (page.isEmpty() && lanes.hasDelivered(key)) {
      loadLater(key, CLAIM_POLL_INTERVAL);
    } else if (!rows.isEmpty() && !rows.get(0).message().retryIn().isZero()) {
      loadLater(key, rows.get(0).message().retryIn());
    } else {
      lanes.loaded(key, rows.stream().map(row -> task(key, row, request.isTakenOver())).toList());
    }
  }

  private MessageTask task(GroupKey key, DeferredMessages.Row row, boolean isTakenOver) {
    return new MessageTask(
        key, row.message().raw(), crashDetection.begin(row, isTakenOver), DeliveryTrace.NONE);
  }

  private void loadFailed(GroupKey key, RuntimeException failure) {
    log.debug("cannot read the deferred messages of {}", key, failure);
    loadLater(key, Duration.ofMillis(LOAD_RETRY_INTERVAL.apply(1)));
  }

  private void loadLater(GroupKey key, Duration delay) {
    lanes.sleep(key, delay, /* isStalled= */ false, /* isFull= */ false);
    wakeAfter(key, delay);
  }

  // The future from timer.schedule need not be checked, because its task only marks the lane as
  // ready and throws no exception.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void wakeAfter(GroupKey key, Duration delay) {
    if (!timer.isShutdown()) {
      timer.schedule(() -> lanes.wake(key), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }
}
