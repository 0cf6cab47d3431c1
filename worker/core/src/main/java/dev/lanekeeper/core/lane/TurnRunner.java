package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.store.GroupKey;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the next ready lane, runs one turn, and reports the result to {@link Lanes}. A turn makes
 * one attempt on one or more messages, or loads the waiting messages of one or more groups.
 * Thread-safe.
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

  private final Lanes lanes;
  private final WorkerPool pool;
  private final Processing processing;
  private final CrashDetection crashDetection;
  private final Throttle throttle;
  private final ScheduledExecutorService timer;
  private final BatchPolicy batches;
  private final Optional<ListenerTurns> listenerTurns;

  TurnRunner(
      Lanes lanes,
      WorkerPool pool,
      Processing processing,
      CrashDetection crashDetection,
      Throttle throttle,
      BatchPolicy batches,
      Capacity capacity,
      ScheduledExecutorService timer,
      LongSupplier nanoTime) {
    this.lanes = lanes;
    this.pool = pool;
    this.processing = processing;
    this.crashDetection = crashDetection;
    this.throttle = throttle;
    this.batches = batches;
    this.timer = timer;
    this.listenerTurns =
        processing
            .listenerCalls()
            .filter(_ -> !throttle.isEnabled())
            .map(calls ->
                new ListenerTurns(
                    calls,
                    lanes,
                    pool,
                    capacity,
                    (turn, outcome) -> end(turn, HandlerClock.Usage.NONE, outcome),
                    nanoTime));
  }

  void runNext(WorkerPool.Slot slot) {
    switch (batches.take(lanes).orElse(null)) {
      case null -> {}
      case Lanes.Turn.Messages messages -> run(messages, slot);
      case Lanes.Turn.Loads loads when loads.kind() == LaneTask.Load.DEFERRED ->
          loadDeferred(loads.keys());
      case Lanes.Turn.Loads loads -> loads.keys().forEach(this::load);
    }
  }

  private void run(Lanes.Turn.Messages messages, WorkerPool.Slot slot) {
    slot.onAbandon(
        ending -> pool.execute(_ -> end(messages, HandlerClock.Usage.NONE, ending.get())));
    if (messages.tasks().size() > 1) {
      slot.clock().limit(lanes::isHalted);
    }
    Outcome outcome;
    try {
      if (listenerTurns.isPresent() && listenerTurns.get().run(messages, slot)) {
        return;
      }
      outcome = attempt(messages, slot);
    } catch (VirtualMachineError fatal) {
      // The stopping worker would otherwise wait for these messages until its drain time is over.
      lanes.stop();
      end(messages, HandlerClock.Usage.NONE, new Outcome.Split(messages.envelopes()));
      throw fatal;
    }
    end(messages, slot.clock().usage(), outcome);
  }

  private Outcome attempt(Lanes.Turn.Messages turn, HandlerSlot slot) {
    List<Envelope> batch = turn.envelopes();
    if (batch.size() == 1 && !(throttle.awaitStart(slot) && batch.getFirst().lease().isValid())) {
      return new Outcome.Unprocessed();
    }
    return processing.processor().process(batch, slot);
  }

  private void end(Lanes.Turn.Messages turn, HandlerClock.Usage usage, Outcome outcome) {
    batches.ended(turn.tasks().size(), usage, outcome);
    if (outcome instanceof Outcome.TryAgain retry) {
      processing.deferrals().postpone(retry);
      lanes.end(turn, retry);
      wakeAfter(retry.next().key(), retry.delay());
    } else {
      lanes.end(turn, outcome);
    }
  }

  private void loadDeferred(List<GroupKey> taken) {
    List<GroupKey> keys = new ArrayList<>();
    taken.forEach(key -> ifLoadable(key, _ -> keys.add(key)));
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
        pool.execute(_ -> load(key));
      }
    }
  }

  /** Runs the action if the group may be loaded now. Otherwise ends the group's turn. */
  private void ifLoadable(GroupKey key, Consumer<WaitingMessages.Request> action) {
    if (lanes.isHalted()) {
      lanes.loaded(key, List.of());
    } else {
      lanes.toLoad(key).ifPresentOrElse(action, () -> loadLater(key, STORE_POLL_INTERVAL));
    }
  }

  private void load(GroupKey key) {
    ifLoadable(key, request -> load(key, request));
  }

  private void load(GroupKey key, WaitingMessages.Request request) {
    Optional<WaitingMessages.Page> page;
    try {
      page = processing.waiting().next(key, request, crashDetection);
    } catch (RuntimeException failure) {
      loadFailed(key, failure);
      return;
    }
    if (page.isEmpty() && lanes.hasDelivered(key)) {
      loadLater(key, CLAIM_POLL_INTERVAL);
    } else if (page.isPresent() && !page.get().dueIn().isZero()) {
      loadLater(key, page.get().dueIn());
    } else {
      lanes.loaded(
          key,
          page.stream().flatMap(found -> found.messages().stream()).map(MessageTask::new).toList());
    }
  }

  private void loadFailed(GroupKey key, RuntimeException failure) {
    log.debug("cannot read the waiting messages of {}", key, failure);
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
