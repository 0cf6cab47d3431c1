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
 * Runs the messages of each group one at a time in the order of submission, and different groups in
 * parallel (worker/design.md, G2 and G4). A message that waits for a retry blocks its lane, but
 * holds no thread or transaction. If a message returns to the broker, so do the later ones of its
 * lane, which would otherwise overtake it. Thread-safe.
 */
public final class LaneScheduler {
  private final String consumerGroup;
  private final Processing processing;
  private final CrashDetection crashDetection;
  private final WorkerPool workerPool;
  private final ScheduledExecutorService timer;
  private final Lanes lanes;

  /**
   * @param threads run the attempts; their number also limits attempts in the threads of callers
   * @param timer wakes lanes that wait for their next attempt
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param onFatal receives errors that must stop the worker, such as an {@link OutOfMemoryError}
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
    this.workerPool = new WorkerPool(threads, onFatal);
    this.timer = timer;
    this.lanes =
        new Lanes(processing.shared().messages(), key -> LaneTask.held(processing, key), nanoTime);
  }

  /** Submits a delivered message; see {@link #submit(List)}. */
  public CompletableFuture<Outcome> submit(Delivered message) {
    return submit(List.of(message)).get(0);
  }

  /**
   * Submits a batch in its order. All messages are in their lanes before the first one starts.
   *
   * @return the outcomes. {@link Outcome.Nothing} means that the worker stops or pauses, or that
   *     the message or an earlier one of its lane lost its lease
   */
  public List<CompletableFuture<Outcome>> submit(List<Delivered> together) {
    List<LaneTask> tasks = together.stream().map(this::task).toList();
    scheduleRuns(lanes.add(tasks));
    return tasks.stream().map(LaneTask::outcome).toList();
  }

  /**
   * Submits a delivered message and waits for its outcome. The calling thread runs the attempt
   * itself if the concurrency allows it and no other message could share the transaction.
   */
  public Outcome settle(Delivered message) throws InterruptedException {
    LaneTask task = task(message);
    int ready = lanes.add(List.of(task));
    boolean alone = ready > 0 && (processing.shared().messages() == 1 || lanes.size() == 1);
    if (!alone || !workerPool.runHere(() -> runOwnLane(task.key()))) {
      scheduleRuns(ready);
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
   * Starts to process the held messages of a group. Does nothing if the group already has a lane;
   * the maintenance task then calls again later.
   */
  public void drain(GroupKey key) {
    scheduleRuns(lanes.addDrain(key));
  }

  /** Returns the number of groups with work in this process. */
  public int lanes() {
    return lanes.size();
  }

  /** Returns the number of running attempts. */
  public int busy() {
    return workerPool.busy();
  }

  /** Returns the lanes whose first messages have waited longest, in descending order. */
  public List<LaneView> slowest(int limit) {
    return lanes.slowest(limit);
  }

  /** Lets running attempts finish and starts no new ones. Waiting messages end unsettled. */
  public void stop() {
    scheduleRuns(lanes.stop());
  }

  /** Halts the lanes like {@link #stop}, until {@link #resume} is called. */
  public void pause() {
    scheduleRuns(lanes.pause());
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

  private void scheduleRuns(int number) {
    for (int i = 0; i < number; i++) {
      workerPool.run(this::runNext);
    }
  }

  private void reschedule(GroupKey key) {
    lanes.makeReady(key);
    scheduleRuns(1);
  }

  @SuppressWarnings("ThreadPriorityCheck") // The yield only affects throughput.
  private void runNext() {
    if (processing.shared().messages() > 1) {
      Thread.yield(); // Lets other threads submit messages that can share the transaction.
    }
    List<GroupKey> taken = lanes.take();
    List<LaneTask> tasks = lanes.next(taken);
    if (tasks.size() > 1) {
      runShared(taken, tasks);
    } else if (!taken.isEmpty()) {
      runSingle(taken.get(0));
    }
  }

  /** Runs only this lane, because the calling thread must not wait for other messages. */
  private void runOwnLane(GroupKey key) {
    if (lanes.take(key)) {
      runSingle(key);
    } else {
      scheduleRuns(1); // The thread that took this lane was scheduled for another one.
    }
  }

  /**
   * Runs the tasks in a shared transaction. If that fails, runs the first one by itself and
   * schedules the other lanes again.
   */
  private void runShared(List<GroupKey> keys, List<LaneTask> tasks) {
    List<SharedTransaction.Part> parts =
        tasks.stream().flatMap(task -> task.shareable().stream()).toList();
    boolean applied =
        !lanes.isHalted() && parts.size() == tasks.size() && processing.shared().apply(parts);
    if (applied) {
      Set<GroupKey> continuing = new LinkedHashSet<>(keys);
      for (LaneTask task : tasks) {
        if (!end(task, new Outcome.Applied(false))) {
          continuing.remove(task.key());
        }
      }
      continuing.forEach(this::reschedule);
    } else {
      keys.subList(1, keys.size()).forEach(this::reschedule);
      runSingle(keys.get(0));
    }
  }

  private void runSingle(GroupKey key) {
    LaneTask task = lanes.current(key);
    Outcome outcome = lanes.isHalted() ? task.handBack() : task.attempt();
    if (outcome instanceof Outcome.TryAgain again) {
      sleep(key, again.delay());
    } else if (end(task, outcome)) {
      reschedule(key);
    }
  }

  private void sleep(GroupKey key, Duration delay) {
    if (lanes.sleep(key, delay)) {
      timer.schedule(
          () -> scheduleRuns(lanes.wake(key) ? 1 : 0), delay.toNanos(), TimeUnit.NANOSECONDS);
    } else {
      reschedule(key);
    }
  }

  /** Completes a task, and returns whether its lane has another one. */
  private boolean end(LaneTask task, Outcome outcome) {
    Lanes.End end = lanes.end(task, outcome);
    task.outcome().complete(outcome);
    end.cancelled().forEach(behind -> behind.outcome().complete(behind.handBack()));
    return end.laneContinues();
  }
}
