package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tasks of one message group in their order: deferred messages first, then delivered ones,
 * which came directly from the broker and are still unacknowledged. Only the first deferred
 * messages are in memory, and the lane loads the others when it reaches them. Not thread-safe:
 * guarded by the lock of {@link Lanes}.
 */
final class Lane {

  enum State {
    READY,
    RUNNING,
    SLEEPING
  }

  private final GroupKey key;
  private final Deque<LaneTask> tasks = new ArrayDeque<>();
  private final Set<DeferredCopy> settledCopies = new HashSet<>();
  private State state = State.READY;
  private long stateSince;
  private long headSince;
  private Duration delay = Duration.ZERO;
  private int runningTasks;
  private boolean runsBatch;
  private boolean mustLoad;
  private boolean takenOver = true;
  private boolean full;
  private boolean quick;

  Lane(GroupKey key, long now) {
    this.key = key;
    this.stateSince = now;
    this.headSince = now;
  }

  GroupKey key() {
    return key;
  }

  State state() {
    return state;
  }

  LaneTask head() {
    return tasks.getFirst();
  }

  boolean isEmpty() {
    return tasks.isEmpty();
  }

  void add(LaneTask task) {
    tasks.addLast(task);
  }

  void ready(long now) {
    enter(State.READY, now);
  }

  /** Marks the lane as running its first {@code taskCount} tasks, alone or in a batch. */
  void run(int taskCount, boolean isBatch, long now) {
    enter(State.RUNNING, now);
    runsBatch = isBatch;
    runningTasks = taskCount;
  }

  /**
   * Marks the lane as waiting for a retry.
   *
   * @param isFull whether the group has reached its limit of held messages
   */
  void sleep(Duration time, boolean isFull, long now) {
    enter(State.SLEEPING, now);
    quick = false;
    delay = time;
    full = isFull;
  }

  private void enter(State next, long now) {
    state = next;
    stateSince = now;
    runningTasks = 0;
    runsBatch = false;
  }

  Duration timeInState(long now) {
    return Duration.ofNanos(now - stateSince);
  }

  /**
   * Returns whether the lane applies batches faster than their messages could be deferred. Either
   * the running batch still does, or the last one did and has ended within the given time.
   *
   * @param cost the {@link DeferralCost}
   */
  boolean outrunsDeferring(Duration limit, Duration cost, long now) {
    return runsQuickBatch(cost, now) || (quick && now - headSince < limit.toNanos());
  }

  /**
   * Returns whether the group has its queue to itself, and advances it. Deferring would then only
   * fetch the group's own next messages. A group that stands for its queue needs no minimum speed,
   * because no other group is expected there.
   *
   * @param lag the result of {@link SoleGroups#lag}
   */
  boolean isAdvancingQueue(Optional<Duration> lag, long now) {
    boolean standsForQueue = QueueGroup.matches(key.name()) && !hasDeferred();
    return state != State.SLEEPING
        && (standsForQueue ? Optional.of(Duration.ZERO) : lag)
            .filter(before -> before.plus(timeOfHead(now)).compareTo(SoleGroups.MAX_LAG) < 0)
            .isPresent();
  }

  /** Returns the time since the lane was created, or since its last message has ended. */
  Duration timeOfHead(long now) {
    return Duration.ofNanos(now - headSince);
  }

  private boolean runsQuickBatch(Duration cost, long now) {
    return runsBatch && timeInState(now).compareTo(cost) < 0;
  }

  /** Returns the time until the retry, or zero if the lane is not waiting for one. */
  Duration retryIn(long now) {
    Duration left = delay.minus(timeInState(now));
    return state != State.SLEEPING || left.isNegative() ? Duration.ZERO : left;
  }

  /**
   * Returns the first message, and those after it that may join a batch with the given {@code
   * maxBatch}.
   */
  List<MessageTask> shareable(int maxBatch, int limit) {
    List<MessageTask> shareable = new ArrayList<>();
    for (LaneTask task : tasks) {
      // Do not mix deferred and delivered messages in one transaction: the database may have
      // further deferred messages that must be processed between them.
      if (shareable.size() == limit
          || !(task instanceof MessageTask message)
          || (!shareable.isEmpty() && message.maxBatch() != maxBatch)
          || isDelivered(task) != isDelivered(head())) {
        break;
      }
      shareable.add(message);
    }
    return shareable;
  }

  /**
   * Ends the first message with the given outcome, and returns the messages that must therefore
   * leave the lane unprocessed.
   */
  List<MessageTask> end(Outcome outcome, Duration cost, long now) {
    MessageTask message = (MessageTask) head();
    headSince = now;
    full = false;
    quick = outcome instanceof Outcome.Settled && runsQuickBatch(cost, now);
    if (outcome instanceof Outcome.BehindDeferred) {
      mustLoad = true;
      return remove(MessageTask::isDeferred);
    }
    if (outcome instanceof Outcome.Unprocessed && (message.isDelivered() || message.isDeferred())) {
      // If a delivered message returns to the broker, the later deliveries must return too, or
      // they would overtake it. Deferred messages are dropped from memory and loaded again.
      return remove(message.isDeferred() ? MessageTask::isDeferred : MessageTask::isDelivered);
    }
    tasks.removeFirst();
    message.envelope().lease().copy().ifPresent(this::settled);
    if (outcome instanceof Outcome.Settled settled && settled.moreMayFollow()) {
      tasks.addFirst(LaneTask.Load.HELD);
    }
    return List.of();
  }

  private void settled(DeferredCopy copy) {
    settledCopies.add(copy);
    takenOver = false;
  }

  private List<MessageTask> remove(Predicate<MessageTask> filter) {
    List<MessageTask> removed = messages().filter(filter).toList();
    tasks.removeAll(removed);
    takenOver = true;
    return removed;
  }

  Stream<MessageTask> messages() {
    return tasks.stream().filter(MessageTask.class::isInstance).map(MessageTask.class::cast);
  }

  /**
   * Returns the messages that are not deferred. They are unacknowledged, and so block their queue
   * in the broker.
   */
  Stream<MessageTask> delivered() {
    return messages().filter(Lane::isDelivered);
  }

  private static boolean isDelivered(LaneTask task) {
    return task instanceof MessageTask message && message.isDelivered();
  }

  /** Returns whether the group has deferred messages, as far as this process knows. */
  boolean hasDeferred() {
    return mustLoad || tasks.peekFirst() == LaneTask.Load.DEFERRED;
  }

  /** Returns whether the group has reached its limit of held messages. */
  boolean isFull() {
    return full;
  }

  /** Returns whether the messages would overtake a delivered one if they were deferred. */
  boolean hasDeliveredBefore(List<MessageTask> messages) {
    return !delivered().limit(messages.size()).toList().equals(messages);
  }

  /**
   * Marks the given messages as deferred after they were stored in the database. If the group
   * already had deferred messages, the new ones are dropped from memory, so that they are loaded
   * after the older ones. Messages that are running or first in the lane stay in memory.
   */
  void deferred(List<MessageTask> stored) {
    if (hasDeferred()) {
      tasks.removeAll(
          tasks.stream().skip(Math.max(1, runningTasks)).filter(stored::contains).toList());
    }
    for (MessageTask message : stored) {
      if (message.outcome().getNow(new Outcome.Unprocessed()) instanceof Outcome.Settled) {
        settledCopies.add(message.envelope().lease().copy().orElseThrow());
      }
      message.envelope().lease().markDeferred();
      message.complete(new Outcome.Deferred());
    }
    mustLoad = true;
  }

  /**
   * Inserts a load at the head of the lane if the group's next message may be a deferred one that
   * is not in memory.
   */
  void loadIfNecessary() {
    if (mustLoad && (tasks.isEmpty() || isDelivered(head()))) {
      mustLoad = false;
      tasks.addFirst(LaneTask.Load.DEFERRED);
      delivered().forEach(MessageTask::markBlocked);
    }
  }

  /** Returns what the load at the head of the lane asks for. */
  WaitingMessages.Request request() {
    return head() == LaneTask.Load.HELD
        ? new WaitingMessages.Request.Held()
        : new WaitingMessages.Request.Deferred(Set.copyOf(settledCopies), takenOver);
  }

  /** Replaces the load at the head of the lane with the messages that it has read. */
  void loaded(List<MessageTask> page) {
    LaneTask load = tasks.removeFirst();
    for (int i = page.size() - 1; i >= 0; i--) {
      tasks.addFirst(page.get(i));
    }
    if (load == LaneTask.Load.DEFERRED && !page.isEmpty()) {
      settledCopies.clear();
      takenOver = true;
      mustLoad = true;
    }
  }

  LaneView view(long now) {
    int failed =
        head() instanceof MessageTask message ? message.envelope().failures().counted() : 0;
    return new LaneView(
        key,
        timeOfHead(now),
        failed + 1,
        state == State.SLEEPING ? Optional.of(retryIn(now)) : Optional.empty(),
        tasks.size() - 1);
  }
}
