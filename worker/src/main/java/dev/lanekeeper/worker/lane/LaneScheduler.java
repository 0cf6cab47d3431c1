package dev.lanekeeper.worker.lane;

import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.process.CrashDetection;
import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.process.Processing;
import dev.lanekeeper.worker.process.SharedTransaction;
import dev.lanekeeper.worker.store.GroupKey;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Passes messages through processing: at most one of a message group at a time, in the order in
 * which they were submitted, and as many groups at once as there are threads (worker/design.md, G2
 * and G4). A message that has to wait for its next attempt holds its lane, but no thread and no
 * transaction. One that is returned to the broker takes along what waits behind it, or messages
 * without a sequence would be applied out of order. Thread-safe.
 */
public final class LaneScheduler {
  private final String consumerGroup;
  private final Processing processing;
  private final CrashDetection crashDetection;
  private final WorkerPool crew;
  private final ScheduledExecutorService timer;
  private final Lanes lanes;

  /**
   * @param threads run the passes; their number is the number of handlers that run at once, in
   *     these threads and those of callers together
   * @param timer wakes lanes that wait for their next attempt
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param onFatal is given what no message may survive, such as memory running out
   */
  public LaneScheduler(
      String consumerGroup,
      Processing processing,
      CrashDetection crashDetection,
      ThreadPoolExecutor threads,
      ScheduledExecutorService timer,
      LongSupplier nanoTime,
      Consumer<Throwable> onFatal) {
    this.consumerGroup = consumerGroup;
    this.processing = processing;
    this.crashDetection = crashDetection;
    this.crew = new WorkerPool(threads, onFatal);
    this.timer = timer;
    this.lanes =
        new Lanes(processing.shared().messages(), key -> LaneTask.held(processing, key), nanoTime);
  }

  /** Submits a delivered message; see {@link #submit(List)}. */
  public CompletableFuture<Outcome> submit(Delivered message) {
    return submit(List.of(message)).get(0);
  }

  /**
   * Submits messages that were delivered together, in their order. All are in their lanes before
   * the first is passed.
   *
   * @return the outcome of each: settled, or nothing when it, or one before it in its lane, was not
   *     ours any more, or the worker stops or pauses
   */
  public List<CompletableFuture<Outcome>> submit(List<Delivered> together) {
    List<LaneTask> tasks = together.stream().map(this::task).toList();
    makePasses(lanes.add(tasks));
    return tasks.stream().map(LaneTask::outcome).toList();
  }

  /**
   * Submits a delivered message and waits for its outcome. The calling thread, which has nothing
   * else to do, passes it itself if fewer passes run than may, and no other message is here that
   * could share its transaction.
   */
  public Outcome settle(Delivered message) throws InterruptedException {
    LaneTask task = task(message);
    int ready = lanes.add(List.of(task));
    boolean alone = ready > 0 && (processing.shared().messages() == 1 || lanes.size() == 1);
    if (!alone || !crew.runHere(() -> passOnly(task.key()))) {
      makePasses(ready);
    }
    return await(task.outcome());
  }

  /** Waits for the outcome of a submitted message. */
  public static Outcome await(CompletableFuture<Outcome> outcome) throws InterruptedException {
    try {
      return outcome.get();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException("lanes complete with an outcome", impossible);
    }
  }

  private LaneTask task(Delivered delivered) {
    RawMessage raw = processing.processor().grouped(delivered.raw());
    return new LaneTask(
        processing,
        new GroupKey(consumerGroup, raw.topic(), raw.messageGroup()),
        crashDetection.begin(raw, delivered.isOurs()),
        new Delivered(raw, delivered.isOurs(), delivered.trace()));
  }

  /**
   * Processes the held messages of a group that are in turn, unless the group has work here: then
   * somebody will ask again.
   */
  public void drain(GroupKey key) {
    makePasses(lanes.addDrain(key));
  }

  /** How many groups have work here. */
  public int lanes() {
    return lanes.size();
  }

  /** How many passes run at this moment. */
  public int busy() {
    return crew.busy();
  }

  /** The groups that have waited longest here, each for its head; the longest first. */
  public List<LaneView> slowest(int limit) {
    return lanes.slowest(limit);
  }

  /** Lets the passes that run end, and starts no other; waiting messages end as not settled. */
  public void stop() {
    makePasses(lanes.stop());
  }

  /** The same as {@link #stop}, until {@link #resume}. */
  public void pause() {
    makePasses(lanes.pause());
  }

  public void resume() {
    lanes.resume();
  }

  /** Returns whether the lanes are paused or stopped. */
  public boolean isHalted() {
    return lanes.isHalted();
  }

  /**
   * Waits until no group has work here.
   *
   * @return false when that took longer than the limit
   */
  public boolean awaitIdle(Duration limit) throws InterruptedException {
    return lanes.awaitNone(limit);
  }

  private void makePasses(int number) {
    for (int i = 0; i < number; i++) {
      crew.run(this::passNext);
    }
  }

  private void passAgain(GroupKey key) {
    lanes.makeReady(key);
    makePasses(1);
  }

  @SuppressWarnings("ThreadPriorityCheck") // Only speed depends on it.
  private void passNext() {
    if (processing.shared().messages() > 1) {
      Thread.yield(); // On a busy machine, others submit messages first, which then share.
    }
    List<GroupKey> taken = lanes.take();
    List<LaneTask> tasks = lanes.next(taken);
    if (tasks.size() > 1) {
      passTogether(taken, tasks);
    } else if (!taken.isEmpty()) {
      pass(taken.get(0));
    }
  }

  /** Nobody waits for the end of a message that is not his. */
  private void passOnly(GroupKey key) {
    if (lanes.take(key)) {
      pass(key);
    } else {
      makePasses(1); // Whoever took it had been asked to pass another.
    }
  }

  /**
   * Either all are applied, or none; then the first runs in its own transaction, and so does each
   * that failed.
   */
  private void passTogether(List<GroupKey> keys, List<LaneTask> tasks) {
    List<SharedTransaction.Part> parts =
        tasks.stream().flatMap(task -> task.shareable().stream()).toList();
    boolean applied =
        !lanes.isHalted() && parts.size() == tasks.size() && processing.shared().apply(parts);
    if (applied) {
      Set<GroupKey> goOn = new LinkedHashSet<>(keys);
      for (LaneTask task : tasks) {
        if (!end(task, new Outcome.Applied(false))) {
          goOn.remove(task.key());
        }
      }
      goOn.forEach(this::passAgain);
    } else {
      keys.subList(1, keys.size()).forEach(this::passAgain);
      pass(keys.get(0));
    }
  }

  private void pass(GroupKey key) {
    LaneTask task = lanes.current(key);
    Outcome outcome = lanes.isHalted() ? task.handBack() : task.attempt();
    if (outcome instanceof Outcome.TryAgain again) {
      sleep(key, again.delay());
    } else if (end(task, outcome)) {
      passAgain(key);
    }
  }

  private void sleep(GroupKey key, Duration delay) {
    if (lanes.sleep(key, delay)) {
      timer.schedule(
          () -> makePasses(lanes.wake(key) ? 1 : 0), delay.toNanos(), TimeUnit.NANOSECONDS);
    } else {
      passAgain(key);
    }
  }

  /** Ends a task; whether its lane has another one. */
  private boolean end(LaneTask task, Outcome outcome) {
    Lanes.End end = lanes.end(task, outcome);
    task.outcome().complete(outcome);
    end.takenAlong().forEach(behind -> behind.outcome().complete(behind.handBack()));
    return end.laneGoesOn();
  }
}
