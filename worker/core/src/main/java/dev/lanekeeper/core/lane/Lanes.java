package dev.lanekeeper.core.lane;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.process.failure.GroupFullException;
import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lanes of this process, and the queue of <em>ready</em> lanes, which are those waiting for a
 * thread. A lane exists only while its group has tasks, such as messages to process. In one
 * <em>turn</em>, a thread runs a lane's first task, or several that share a transaction. The lane
 * then goes to the end of the queue, so no group starves another. Thread-safe.
 */
final class Lanes {

  private static final long MAX_DEFERRED_BYTES_IN_MEMORY = BodyLimits.deferred();

  /**
   * How long a ready lane may wait for a thread before this worker stops renewing its reservation
   * of the group's deferred messages, so that another worker can take them over.
   */
  private static final Duration MAX_READY_TIME = Duration.ofSeconds(1);

  /** The most lanes that look for further deferred messages with the same statements. */
  private static final int MAX_SHARED_LOADS = 32;

  /** No further message joins a transaction whose bodies have reached this size. */
  private static final int MAX_BATCH_BYTES = 1 << 20;

  /**
   * The work that one thread has taken. The thread owns these lanes until it reports the result.
   */
  sealed interface Turn {
    /** Leading messages of one or more lanes, for one transaction. */
    record Messages(List<MessageTask> tasks, List<Envelope> envelopes) implements Turn {}

    /**
     * Lanes that must load their next messages: one for held ones, or several for deferred ones.
     */
    record Loads(LaneTask.Load kind, List<GroupKey> keys) implements Turn {}
  }

  private final Map<GroupKey, Lane> lanes = new HashMap<>();
  private final Deque<Lane> ready = new ArrayDeque<>();

  /**
   * The lanes that wait for a retry after a failure that their message did not cause, such as an
   * outage. Cleared whenever a message is applied.
   */
  private final Set<Lane> stalled = new HashSet<>();

  /**
   * The groups whose messages are being stored as deferred. Their lanes may finish and be removed
   * in the meantime.
   */
  private final Set<GroupKey> storing = new HashSet<>();

  private final DeferralCost deferralCost = new DeferralCost();
  private final SoleGroups soleGroups = new SoleGroups();
  private final Capacity capacity;
  private final Duration deferAfter;
  private final Runnable onReady;
  private final LongSupplier nanoTime;

  private int requestedTurns;
  private int runningMessages;
  private volatile boolean stopping;
  private volatile boolean paused;

  /**
   * Creates the lanes. The callback runs under this object's lock.
   *
   * @param deferAfter if a lane must wait longer than this for a retry, its messages may be
   *     deferred immediately
   * @param onReady asks for one call of {@link #take}
   */
  Lanes(Capacity capacity, Duration deferAfter, Runnable onReady, LongSupplier nanoTime) {
    this.capacity = capacity;
    this.deferAfter = deferAfter;
    this.onReady = onReady;
    this.nanoTime = nanoTime;
  }

  /** Appends messages to their lanes atomically, so that none starts before all are added. */
  synchronized void add(List<MessageTask> messages) {
    for (MessageTask message : messages) {
      Lane lane = laneOrNew(message.key());
      lane.add(message);
      soleGroups.delivered(message.envelope().raw(), nanoTime.getAsLong());
      if (lane.hasDeferred() || sleepsLong(lane)) {
        message.markBlocked();
      }
    }
  }

  /**
   * Creates a group's lane with the given task. Returns false if the group already has a lane, or
   * the lanes are paused or stopped.
   */
  synchronized boolean open(GroupKey key, LaneTask.Load task) {
    if (isHalted() || lanes.containsKey(key)) {
      return false;
    }
    laneOrNew(key).add(task);
    return true;
  }

  private Lane laneOrNew(GroupKey key) {
    Lane lane = lanes.get(key);
    if (lane == null) {
      lane = new Lane(key, nanoTime.getAsLong());
      lanes.put(key, lane);
      makeReady(lane);
    }
    return lane;
  }

  private void makeReady(Lane lane) {
    lane.ready(nanoTime.getAsLong());
    ready.addLast(lane);
    requestTurns();
  }

  /**
   * Asks for a turn for each ready lane, but for no more than there are handlers. A batch takes
   * many lanes, so further requests would pile up during a backlog, ahead of the handlers' other
   * work.
   */
  private void requestTurns() {
    while (requestedTurns < Math.min(ready.size(), capacity.handlers())) {
      requestedTurns++;
      onReady.run();
    }
  }

  /**
   * Takes the work of the next ready lane, and of further lanes that can join it. It takes what is
   * waiting, and never waits for more.
   *
   * @return empty if other threads have taken all ready lanes
   */
  synchronized Optional<Turn> take(int maxMessages) {
    requestedTurns--;
    Lane first = ready.peekFirst();
    if (first == null) {
      return Optional.empty();
    }
    Turn turn =
        first.head() instanceof MessageTask message
            ? takeMessages(message, Math.min(maxMessages, message.maxBatch()))
            : takeLoads(first);
    requestTurns();
    return Optional.of(turn);
  }

  /**
   * Returns messages in the order of their turns: the first of each ready lane, and then the second
   * of each given lane, whose turn is about to end.
   */
  synchronized List<Envelope> upcoming(int limit, List<GroupKey> ending) {
    return Stream.concat(
            ready.stream().map(Lane::head),
            ending.stream()
                .map(this::lane)
                .filter(lane -> !lane.hasDeferred())
                .flatMap(lane -> lane.messages().skip(1).findFirst().stream()))
        .limit(limit)
        .filter(MessageTask.class::isInstance)
        .map(task -> ((MessageTask) task).envelope())
        .toList();
  }

  /** Fills a batch lane by lane, so that its transaction locks and writes few groups. */
  private Turn takeMessages(MessageTask first, int limit) {
    int maxBatch = first.envelope().maxBatch();
    Map<Lane, Integer> taken = new HashMap<>();
    List<MessageTask> tasks = new ArrayList<>();
    long bytes = 0;
    do {
      Lane lane = ready.removeFirst();
      int before = tasks.size();
      for (MessageTask message : lane.shareable(maxBatch, limit - before)) {
        if (bytes < MAX_BATCH_BYTES) {
          tasks.add(message);
          bytes += message.envelope().raw().body().length;
        }
      }
      taken.put(lane, tasks.size() - before);
    } while (tasks.size() < limit
        && bytes < MAX_BATCH_BYTES
        && !ready.isEmpty()
        && ready.getFirst().head() instanceof MessageTask next
        && next.maxBatch() == maxBatch
        && next.key().topic().equals(first.key().topic()));
    long now = nanoTime.getAsLong();
    taken.forEach((lane, count) -> lane.run(count, tasks.size() > 1, now));
    runningMessages += tasks.size();
    return new Turn.Messages(tasks, tasks.stream().map(MessageTask::envelope).toList());
  }

  private Turn takeLoads(Lane first) {
    LaneTask.Load kind = (LaneTask.Load) first.head();
    List<Lane> taken =
        ready.stream()
            .filter(lane -> lane.head() == kind && lane.key().topic().equals(first.key().topic()))
            .limit(kind == LaneTask.Load.DEFERRED ? MAX_SHARED_LOADS : 1)
            .toList();
    ready.removeAll(taken);
    taken.forEach(lane -> lane.run(1, false, nanoTime.getAsLong()));
    return new Turn.Loads(kind, taken.stream().map(Lane::key).toList());
  }

  /** Ends a turn. After {@link Outcome.TryAgain}, the lane sleeps until {@link #wake} is called. */
  synchronized void end(Turn.Messages turn, Outcome outcome) {
    Duration cost = deferralCost.of(runningMessages, nanoTime.getAsLong());
    runningMessages -= turn.tasks().size();
    if (outcome instanceof Outcome.TryAgain retry) {
      boolean isFull = retry.cause() instanceof GroupFullException;
      turn.tasks().get(0).update(retry);
      sleep(
          retry.next().key(),
          retry.delay(),
          retry.next().failures().waits() > 0 && !isFull,
          isFull);
      return;
    }
    if (outcome instanceof Outcome.Split split) {
      Map<MessageLease, Envelope> next =
          split.next().stream().collect(Collectors.toMap(Envelope::lease, envelope -> envelope));
      turn.tasks()
          .forEach(message -> message.update(requireNonNull(next.get(message.envelope().lease()))));
    } else {
      complete(turn, outcome, cost);
    }
    turn.tasks().stream().map(MessageTask::key).distinct().forEach(key -> proceed(lane(key)));
  }

  private void complete(Turn.Messages turn, Outcome outcome, Duration cost) {
    long now = nanoTime.getAsLong();
    for (MessageTask message : turn.tasks()) {
      Outcome own = outcome.of(message.envelope());
      Lane lane = lane(message.key());
      if (own instanceof Outcome.Settled) {
        soleGroups.settled(message.envelope().raw(), lane.timeOfHead(now));
      }
      for (MessageTask unsettled : lane.end(own, cost, now)) {
        unsettled.complete(new Outcome.Unprocessed());
      }
      if (own.isDurable()) {
        message.complete(own);
      }
      if (own instanceof Outcome.Applied && !stalled.isEmpty()) {
        stalled.clear();
        capacity.setStalled(0);
      }
    }
  }

  /** Completes a lane's load, and puts the loaded messages at the head of the lane. */
  synchronized void loaded(GroupKey key, List<MessageTask> page) {
    Lane lane = lane(key);
    lane.loaded(page);
    proceed(lane);
  }

  private void proceed(Lane lane) {
    if (!isHalted()) {
      lane.loadIfNecessary();
    }
    if (lane.isEmpty()) {
      lanes.remove(lane.key());
      notifyAll();
    } else {
      makeReady(lane);
    }
  }

  /**
   * Lets a lane sleep until {@link #wake} is called.
   *
   * @param isStalled whether the lane waits because of a failure that its message did not cause
   * @param isFull whether the group has reached its limit of held messages
   */
  synchronized void sleep(GroupKey key, Duration delay, boolean isStalled, boolean isFull) {
    Lane lane = lane(key);
    if (isHalted()) {
      makeReady(lane);
      return;
    }
    lane.sleep(delay, isFull, nanoTime.getAsLong());

    if (isStalled) {
      stalled.add(lane);
      capacity.setStalled(stalled.size());
    }
    if (sleepsLong(lane)) {
      lane.delivered().forEach(MessageTask::markBlocked);
    }
  }

  private boolean sleepsLong(Lane lane) {
    return lane.state() == Lane.State.SLEEPING
        && lane.retryIn(nanoTime.getAsLong()).compareTo(deferAfter) > 0;
  }

  synchronized void wake(GroupKey key) {
    Lane lane = lanes.get(key);
    if (lane != null && lane.state() == Lane.State.SLEEPING) {
      stalled.remove(lane);
      makeReady(lane);
      capacity.setStalled(stalled.size());
    }
  }

  /**
   * Returns the unfinished messages of a submission in order, or none if they cannot be deferred
   * now, or if that would help no other group. See {@link Submission#defer} for the steps.
   */
  synchronized Map<MessageTask, Deferrals.Request> toDefer(List<MessageTask> submitted) {
    List<MessageTask> unfinished = submitted.stream().filter(it -> !it.isDurable()).toList();
    if (isHalted()
        || unfinished.isEmpty()
        || unfinished.stream().anyMatch(MessageTask::mustReturn)
        || byGroup(unfinished).values().stream().anyMatch(this::mustStayDelivered)
        || freeBytes() <= 0) {
      return Map.of();
    }
    Map<MessageTask, Deferrals.Request> requests = new LinkedHashMap<>();
    for (MessageTask message : unfinished) {
      Lane lane = lane(message.key());
      storing.add(message.key());
      Duration retryIn =
          lane.head().equals(message) ? lane.retryIn(nanoTime.getAsLong()) : Duration.ZERO;
      requests.put(message, new Deferrals.Request(message.envelope(), retryIn));
    }
    return Collections.unmodifiableMap(requests);
  }

  /** Returns whether the unfinished messages of one group prevent their submission's deferral. */
  private boolean mustStayDelivered(List<MessageTask> ofGroup) {
    Lane lane = lane(ofGroup.get(0).key());
    long now = nanoTime.getAsLong();
    boolean finishesSooner =
        lane.outrunsDeferring(deferAfter, deferralCost.of(runningMessages, now), now);
    Optional<Duration> lag = soleGroups.lag(ofGroup.get(0).envelope().raw(), now);
    return finishesSooner
        || lane.isAdvancingQueue(lag, now)
        || lane.isFull()
        || lane.hasDeliveredBefore(ofGroup);
  }

  /**
   * Records whether the messages from {@link #toDefer} were stored. Some may have been processed in
   * the meantime.
   */
  synchronized void storeEnded(Collection<MessageTask> requested, boolean stored) {
    requested.forEach(message -> storing.remove(message.key()));
    if (!stored) {
      return;
    }
    byGroup(requested)
        .forEach((key, messages) -> {
          Lane lane = laneOrNew(key);
          lane.deferred(messages);
          if (lane.isEmpty()) {
            lane.loadIfNecessary();
          }
        });
  }

  /** Records how long it took to store messages as deferred. */
  synchronized void storeTook(Duration time) {
    deferralCost.add(time, nanoTime.getAsLong());
  }

  private static Map<GroupKey, List<MessageTask>> byGroup(Collection<MessageTask> messages) {
    return messages.stream().collect(groupingBy(MessageTask::key));
  }

  /** Returns how many more bytes of deferred messages may be kept in memory. */
  synchronized long freeBytes() {
    return MAX_DEFERRED_BYTES_IN_MEMORY
        - lanes.values().stream()
            .flatMap(Lane::messages)
            .filter(MessageTask::isDeferred)
            .mapToLong(message -> message.envelope().raw().body().length)
            .sum();
  }

  /**
   * Returns what a lane must load. Returns empty while messages of the group are being stored,
   * because the lane could load messages that it already has, and process them twice.
   */
  synchronized Optional<WaitingMessages.Request> toLoad(GroupKey key) {
    return storing.contains(key) ? Optional.empty() : Optional.of(lane(key).request());
  }

  /**
   * Returns whether the lane has an unacknowledged message, which blocks its queue in the broker.
   */
  synchronized boolean hasDelivered(GroupKey key) {
    return lane(key).delivered().findAny().isPresent();
  }

  /** Returns the groups whose deferred messages this process is working on. */
  synchronized List<GroupKey> claimsToRenew() {
    long now = nanoTime.getAsLong();
    return lanes.values().stream()
        .filter(Lane::hasDeferred)
        .filter(lane ->
            lane.state() != Lane.State.READY || lane.timeInState(now).compareTo(MAX_READY_TIME) < 0)
        .map(Lane::key)
        .toList();
  }

  private Lane lane(GroupKey key) {
    return requireNonNull(lanes.get(key));
  }

  synchronized void stop() {
    stopping = true;
    wakeAll();
  }

  synchronized void pause() {
    paused = true;
    wakeAll();
  }

  synchronized void resume() {
    paused = false;
  }

  private void wakeAll() {
    lanes.keySet().forEach(this::wake);
    notifyAll();
  }

  boolean isHalted() {
    return stopping || paused;
  }

  synchronized int size() {
    return lanes.size();
  }

  /** Returns the lanes whose first messages have waited longest, in descending order. */
  synchronized List<LaneView> slowest(int limit) {
    long now = nanoTime.getAsLong();
    return lanes.values().stream()
        .map(lane -> lane.view(now))
        .sorted(Comparator.comparing(LaneView::waited).reversed())
        .limit(limit)
        .toList();
  }

  /** Returns the delivered message that the broker stored first. */
  synchronized Optional<UnacknowledgedMessage> oldestUnacknowledged() {
    return lanes.values().stream()
        .flatMap(lane -> lane.delivered().findFirst().flatMap(MessageTask::describe).stream())
        .min(Comparator.comparing(UnacknowledgedMessage::storedAt));
  }

  /** Waits until no lane is left. Returns false after the time limit. */
  boolean awaitNone(Duration limit) throws InterruptedException {
    return await(lanes::isEmpty, limit);
  }

  /** Waits until the lanes are paused or stopped, or the time has passed. */
  void awaitHalt(Duration limit) throws InterruptedException {
    await(this::isHalted, limit);
  }

  private synchronized boolean await(BooleanSupplier condition, Duration limit)
      throws InterruptedException {
    long deadline = nanoTime.getAsLong() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      long left = deadline - nanoTime.getAsLong();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }
}
