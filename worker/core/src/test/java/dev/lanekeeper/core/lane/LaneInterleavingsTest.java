package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.testing.TestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Runs the lanes through thousands of seeded interleavings, in one thread. A queue and a database
 * in memory take the steps that other threads would take. Like the real one, the database knows
 * duplicates and deferred messages, but not the order of plain messages.
 */
class LaneInterleavingsTest {

  private static final int HISTORIES = 2_000;
  private static final int MESSAGES = 24;
  private static final int MAX_STEPS = 5_000;

  @Test
  void everyMessageIsAppliedOnceAndInOrder() {
    long first = TestOptions.seed(0);
    for (long seed = first; seed < first + HISTORIES; seed++) {
      try {
        new History(new Random(seed)).run();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("-Dtest.seed=" + seed, failure);
      }
    }
  }

  private record Event(GroupKey key, int number, RawMessage raw) {}

  private static final class History {
    private final Random random;
    private final List<Event> queue = new ArrayList<>();
    private final Map<GroupKey, Integer> applied = new HashMap<>();
    private final Map<DeferredCopy, Event> deferred = new LinkedHashMap<>();
    private final Map<MessageTask, Event> events = new HashMap<>();
    private final Set<GroupKey> running = new HashSet<>();

    /** What the threads of a worker can do next. */
    private final List<Runnable> steps = new ArrayList<>();

    private final Lanes lanes;
    private int acknowledged;
    private long lastPosition;
    private long now;
    private boolean mayLeaveRows;

    History(Random random) {
      this.random = random;
      this.lanes =
          new Lanes(
              new Capacity(4, 4, Capacity.Share.unlimited(), () -> now),
              Duration.ofMillis(50),
              () -> steps.add(this::takeTurn),
              () -> now);
      Map<String, Integer> sent = new HashMap<>();
      for (int i = 0; i < MESSAGES; i++) {
        String group = "G" + random.nextInt(1 + random.nextInt(3));
        int number = sent.merge(group, 1, Integer::sum);
        RawMessage raw = sequenced(group, number);
        queue.add(new Event(new GroupKey("consumers", raw.topic(), group), number, raw));
      }
    }

    void run() {
      steps.add(this::receive);
      runSteps();
      if (mayLeaveRows) { // A periodic task finds what a pause or a lost reply has left behind.
        deferred.values().forEach(event -> lanes.open(event.key(), LaneTask.Load.DEFERRED));
        runSteps();
      }
      assertThat(queue).allMatch(this::isApplied);
      assertThat(deferred).isEmpty();
      assertThat(lanes.size()).isZero();
    }

    private void runSteps() {
      for (int step = 0; !steps.isEmpty(); step++) {
        if (step == MAX_STEPS) {
          throw new AssertionError("no progress");
        }
        now += Duration.ofMillis(random.nextInt(3)).toNanos();
        steps.remove(random.nextInt(steps.size())).run();
      }
    }

    private boolean oneIn(int times) {
      return random.nextInt(times) == 0;
    }

    private boolean isApplied(Event event) {
      return event.number() <= applied.getOrDefault(event.key(), 0);
    }

    private Event event(MessageTask task) {
      return requireNonNull(events.get(task));
    }

    private MessageTask task(Event event, MessageLease lease) {
      MessageTask task = new MessageTask(Envelope.of(event.key(), event.raw(), lease, false));
      events.put(task, event);
      return task;
    }

    private void receive() {
      AtomicBoolean isInvisible = new AtomicBoolean(true);
      List<MessageTask> shipment =
          queue.stream()
              .skip(acknowledged)
              .limit(1 + random.nextInt(6))
              .map(event -> task(event, new MessageLease(isInvisible::get, () -> Duration.ZERO)))
              .toList();
      lanes.add(shipment);
      steps.add(() -> awaitShipment(shipment));
      if (oneIn(8)) {
        steps.add(() -> isInvisible.set(false));
      }
      if (oneIn(40)) {
        mayLeaveRows = true;
        steps.add(() -> {
          lanes.pause();
          steps.add(lanes::resume);
        });
      }
    }

    private void awaitShipment(List<MessageTask> shipment) {
      if (shipment.stream().allMatch(task -> task.outcome().isDone())) {
        acknowledge(shipment);
        return;
      }
      List<MessageTask> requested =
          oneIn(6) ? List.copyOf(lanes.toDefer(shipment).keySet()) : List.of();
      steps.add(
          requested.isEmpty() ? () -> awaitShipment(shipment) : () -> store(requested, shipment));
    }

    private void acknowledge(List<MessageTask> shipment) {
      for (MessageTask task : shipment) {
        if (!task.outcome().join().isDurable()) {
          break;
        }
        assertThat(event(task)).matches(it -> isApplied(it) || deferred.containsValue(it));
        acknowledged++;
      }
      if (acknowledged < MESSAGES) {
        steps.add(this::receive);
      }
    }

    /** The commit may fail, or succeed without a reply. */
    private void store(List<MessageTask> requested, List<MessageTask> shipment) {
      boolean commits = !oneIn(8);
      boolean replies = commits && !oneIn(8);
      mayLeaveRows |= commits && !replies;
      if (commits) {
        for (MessageTask task : requested) {
          DeferredCopy copy = new DeferredCopy(++lastPosition, "");
          deferred.put(copy, event(task));
          task.envelope().lease().setCopy(copy);
        }
      }
      steps.add(() -> {
        if (!replies) {
          requested.forEach(task -> task.envelope().lease().setCopy(null));
        }
        lanes.storeEnded(requested, replies);
        steps.add(() -> awaitShipment(shipment));
      });
    }

    private void takeTurn() {
      Lanes.Turn turn = lanes.take(lanes.isHalted() ? 1 : 1 + random.nextInt(4)).orElse(null);
      if (turn instanceof Lanes.Turn.Messages messages) {
        List<GroupKey> keys = messages.tasks().stream().map(MessageTask::key).distinct().toList();
        assertThat(keys).allMatch(running::add);
        steps.add(() -> {
          Outcome outcome = attempt(messages.tasks());
          steps.add(() -> {
            keys.forEach(running::remove);
            lanes.end(messages, outcome);
            if (outcome instanceof Outcome.TryAgain) {
              steps.add(() -> lanes.wake(keys.get(0)));
            }
          });
        });
      } else if (turn instanceof Lanes.Turn.Loads loads) {
        loads.keys().forEach(key -> steps.add(() -> load(key)));
      }
    }

    private Outcome attempt(List<MessageTask> tasks) {
      MessageTask first = tasks.get(0);
      if (tasks.size() > 1) {
        if (oneIn(5) || !tasks.stream().allMatch(task -> canShare(task, tasks))) {
          return new Outcome.Split(tasks.stream().map(History::alone).toList());
        }
      } else if (lanes.isHalted() || !first.envelope().lease().isValid()) {
        return new Outcome.Unprocessed();
      } else if (isBehindDeferred(first)) {
        return new Outcome.BehindDeferred();
      } else if (oneIn(6)) {
        Duration delay = Duration.ofMillis(random.nextInt(100));
        return new Outcome.TryAgain(delay, new IllegalStateException(), alone(first));
      } else if (isApplied(event(first))) {
        first.envelope().lease().copy().ifPresent(deferred::remove);
        return new Outcome.Duplicate(Optional.empty());
      }
      for (MessageTask task : tasks) {
        assertThat(applied.merge(task.key(), 1, Integer::sum)).isEqualTo(event(task).number());
        task.envelope().lease().copy().ifPresent(deferred::remove);
      }
      return new Outcome.Applied(tasks.size() == 1 && oneIn(10));
    }

    private boolean canShare(MessageTask task, List<MessageTask> batch) {
      List<MessageTask> ofGroup = batch.stream().filter(it -> it.key().equals(task.key())).toList();
      return task.envelope().lease().isValid()
          && !isApplied(event(task))
          && !isBehindDeferred(ofGroup.get(0))
          && ofGroup.stream().map(this::event).distinct().count() == ofGroup.size();
    }

    private boolean isBehindDeferred(MessageTask task) {
      long own =
          task.envelope()
              .lease()
              .copy()
              .map(DeferredCopy::position)
              .orElse(DeferredCopy.LAST_POSITION);
      return rows(task.key()).stream().anyMatch(row -> row.position() < own);
    }

    private static Envelope alone(MessageTask task) {
      return Envelope.of(task.key(), task.envelope().raw(), task.envelope().lease(), true);
    }

    private List<DeferredCopy> rows(GroupKey key) {
      return deferred.entrySet().stream()
          .filter(row -> row.getValue().key().equals(key))
          .map(Map.Entry::getKey)
          .toList();
    }

    private void load(GroupKey key) {
      WaitingMessages.Request request =
          lanes.isHalted() ? new WaitingMessages.Request.Held() : lanes.toLoad(key).orElse(null);
      if (request == null) {
        lanes.sleep(key, Duration.ofMillis(5), /* isStalled= */ false, /* isFull= */ false);
        steps.add(() -> lanes.wake(key));
      } else if (request instanceof WaitingMessages.Request.Deferred wanted) {
        steps.add(() -> readPage(key, wanted.settled()));
      } else {
        lanes.loaded(key, List.of());
      }
    }

    private void readPage(GroupKey key, Set<DeferredCopy> settled) {
      deferred
          .entrySet()
          .removeIf(row -> settled.contains(row.getKey()) && isApplied(row.getValue()));
      List<MessageTask> page = new ArrayList<>();
      for (DeferredCopy copy : rows(key).stream().limit(3).toList()) {
        MessageLease lease = MessageLease.unlimited();
        lease.setCopy(copy);
        lease.markDeferred();
        page.add(task(requireNonNull(deferred.get(copy)), lease));
      }
      steps.add(() -> lanes.loaded(key, page));
    }
  }
}
