package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs the messages of each group one at a time in the order of submission, and different groups in
 * parallel (guarantees G2 and G4 in worker/design.md). A message that waits for a retry blocks its
 * lane, but holds no thread or transaction. If a message returns to the broker, so do the later
 * ones of its lane, which would otherwise overtake it. Thread-safe.
 */
public final class LaneScheduler {

  /**
   * How many groups with deferred messages one call of {@link #continueDeferred} may take over per
   * idle handler thread.
   */
  private static final int TAKEOVERS_PER_HANDLER = 16;

  /**
   * An estimate of the most bytes that one query for deferred messages loads. It equals the
   * broker's default maximum message size, because a query may have to load a message that large.
   */
  private static final long MAX_PAGE_BYTES = 4 << 20;

  private final String consumerGroup;
  private final Processing processing;
  private final CrashDetection crashDetection;
  private final LaneSettings settings;
  private final LongSupplier nanoTime;
  private final Capacity capacity;
  private final WorkerPool workerPool;
  private final Lanes lanes;
  private final BatchPolicy batches;
  private final TurnRunner runner;
  private final SideTasks sideTasks;
  private final StoreTimes storeTimes;

  /**
   * Creates the scheduler.
   *
   * @param threads the executor that runs the attempts; its size is the concurrency
   * @param timer wakes lanes that wait for their next attempt
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param onFatal receives errors that must stop the worker, such as an {@link OutOfMemoryError}
   */
  public LaneScheduler(
      String consumerGroup,
      LaneSettings settings,
      Processing processing,
      CrashDetection crashDetection,
      ThreadPoolExecutor threads,
      ScheduledExecutorService timer,
      LongSupplier nanoTime,
      Consumer<Throwable> onFatal) {
    this.consumerGroup = consumerGroup;
    this.processing = processing;
    this.crashDetection = crashDetection;
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.storeTimes = new StoreTimes(nanoTime);
    this.capacity =
        new Capacity(
            threads.getMaximumPoolSize(), settings.connections(), settings.budget(), nanoTime);
    this.workerPool = new WorkerPool(threads, capacity, settings, nanoTime, onFatal);
    this.lanes =
        new Lanes(
            capacity, settings.deferAfter().orElse(Duration.ZERO), this::scheduleTurn, nanoTime);
    this.batches =
        new BatchPolicy(
            settings.maxRate().isPresent()
                ? BatchLimits.fixed(1)
                : processing.rules().messagesPerTransaction(),
            threads.getMaximumPoolSize(),
            nanoTime);
    Throttle throttle = new Throttle(settings.maxRate(), lanes, capacity, nanoTime);
    this.sideTasks =
        new SideTasks(workerPool, throttle, batches, lanes::isHalted, capacity.handlers());
    this.runner =
        new TurnRunner(
            lanes,
            workerPool,
            processing,
            crashDetection,
            throttle,
            batches,
            capacity,
            timer,
            nanoTime);
  }

  private void scheduleTurn() {
    workerPool.execute(runner::runNext);
  }

  /**
   * Finds the group of a delivered message, and returns its envelope for {@link #submit}.
   *
   * @param hasLease whether the broker still reserves the message for this worker; checked before
   *     each attempt, and again before the handler runs
   */
  public Envelope envelope(
      RawMessage delivered, BooleanSupplier hasLease, CrashDetection.Past past) {
    RawMessage raw =
        processing.processor().decoder().grouped(processing.largeBodies().admit(delivered));
    GroupKey key = new GroupKey(consumerGroup, raw.topic(), raw.messageGroup());
    return crashDetection.delivered(key, raw, hasLease, past);
  }

  /** Returns whether a body may be parsed before it has an envelope. Needs its own transactions. */
  public boolean isReadable(RawMessage delivered) {
    return processing.largeBodies().isReadable(delivered);
  }

  /** Returns the envelope of a message that another worker may have received before. */
  public Envelope envelope(RawMessage delivered, BooleanSupplier hasLease) {
    return envelope(delivered, hasLease, CrashDetection.Past.UNKNOWN);
  }

  /** Submits messages in their order. All are in their lanes before the first one starts. */
  public Submission submit(List<Envelope> messages) {
    return submitAll(List.of(messages)).getFirst();
  }

  /** Submits the messages of several queues at once, so that they can share a transaction. */
  public List<Submission> submitAll(List<List<Envelope>> queues) {
    List<Submission> submissions = new ArrayList<>();
    List<MessageTask> all = new ArrayList<>();
    for (List<Envelope> messages : queues) {
      List<MessageTask> tasks = messages.stream().map(this::task).toList();
      Submission submission =
          new Submission(tasks, lanes, capacity, processing.deferrals(), settings, nanoTime);
      batches.addReceived(tasks.size());
      submission.whenEnded(() -> batches.addReceived(-tasks.size()));
      submissions.add(submission);
      all.addAll(tasks);
    }
    lanes.add(all);
    return submissions;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The actions only take notes.
  private MessageTask task(Envelope message) {
    MessageTask task = new MessageTask(message);
    storeTimes.submitted(message);
    task.outcome().thenAccept(outcome -> storeTimes.ended(message, outcome));
    if (message.isSuspect()) {
      task.outcome().thenAccept(outcome -> crashDetection.ended(message.raw(), outcome));
    }
    return task;
  }

  /**
   * Defers messages without giving them a lane, and returns whether they may be acknowledged. All
   * earlier messages of their queue must be durable.
   *
   * @param exceedsLimits whether to store them even if too many messages are deferred
   */
  public boolean deferForAnyWorker(List<RawMessage> messages, boolean exceedsLimits) {
    return processing
        .deferrals()
        .storeUnclaimed(
            messages.stream().map(processing.largeBodies()::admit).toList(),
            exceedsLimits ? Deferrals.UNLIMITED : settings.maxDeferred());
  }

  /**
   * Starts to process the held messages of a group. Does nothing if the group already has a lane; a
   * periodic task then calls this method again later.
   */
  public void drain(GroupKey key) {
    lanes.open(key, LaneTask.Load.HELD);
  }

  /**
   * Renews this worker's claims on groups with deferred messages, and takes over such groups if no
   * other worker has claimed them. Claims expire unless they are renewed. This method must be
   * called every second.
   */
  public void continueDeferred() {
    processing.deferrals().renew(lanes.claimsToRenew());
    // A busy worker also takes over some groups, so that new messages cannot starve deferred ones.
    int groups = Math.max(1, idleHandlers()) * TAKEOVERS_PER_HANDLER;
    long bytes = lanes.freeBytes();
    for (DeferredGroup group : processing.deferrals().refresh().available()) {
      if (groups > 0 && bytes > 0 && lanes.open(group.key(), LaneTask.Load.DEFERRED)) {
        groups--;
        bytes -= Math.min(group.bytes(), MAX_PAGE_BYTES);
      }
    }
  }

  /** Runs other work on the database in the place of a handler, as soon as one is free. */
  public void runAsHandler(Runnable work) {
    workerPool.execute(_ -> work.run());
  }

  /** Returns the executor for redrives and replays. */
  public SideTasks sideTasks() {
    return sideTasks;
  }

  /** Returns how many more groups could be processed now. */
  public int idleHandlers() {
    return capacity.idleHandlers();
  }

  /** Returns how many messages the handlers need from the next receive calls. */
  public int demand() {
    return capacity.demand();
  }

  /** Returns the number of groups with work in this process. */
  public int lanes() {
    return lanes.size();
  }

  /** Returns the number of running attempts. */
  public int busy() {
    return capacity.running();
  }

  /** Returns whether the handler has its own transactions, which the database cannot fence. */
  public boolean runsListener() {
    return processing.listenerCalls().isPresent();
  }

  /** Returns the lanes whose first messages have waited longest, in descending order. */
  public List<LaneView> slowest(int limit) {
    return lanes.slowest(limit);
  }

  /** Returns the oldest message that is neither finished nor deferred. */
  public Optional<UnacknowledgedMessage> oldestUnacknowledged() {
    return lanes.oldestUnacknowledged();
  }

  public StoreTimes storeTimes() {
    return storeTimes;
  }

  /**
   * Lets running attempts finish and starts no new ones. Waiting messages are removed from their
   * lanes without being processed.
   */
  public void stop() {
    lanes.stop();
  }

  /** Halts the lanes like {@link #stop}, until {@link #resume} is called. */
  public void pause() {
    lanes.pause();
  }

  public void resume() {
    lanes.resume();
  }

  /** Returns whether the lanes are paused or stopped. */
  public boolean isHalted() {
    return lanes.isHalted();
  }

  /**
   * Waits until no group has work in this process.
   *
   * @return false if the time limit elapsed first
   */
  public boolean awaitIdle(Duration limit) throws InterruptedException {
    return lanes.awaitNone(limit);
  }
}
