package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of the lanes, with a clock that the test advances. */
class LanesTest {
  private static final Duration DEFER_AFTER = Duration.ofMillis(50);
  private static final int BATCH = 32;

  private final AtomicLong now = new AtomicLong();
  private final Capacity capacity = new Capacity(4, 4, Capacity.Share.unlimited(), now::get);
  private final Lanes lanes = new Lanes(capacity, DEFER_AFTER, () -> {}, now::get);

  @Test
  void groupThatAppliesBatchesQuicklyIsNotDeferred() {
    List<MessageTask> received = receive("A", 3 * BATCH);

    applyBatchIn(Duration.ofMillis(5));

    assertThat(lanes.toDefer(received)).isEmpty();
  }

  @Test
  void groupThatAppliesBatchesSlowlyIsDeferred() {
    List<MessageTask> received = receive("A", 3 * BATCH);

    applyBatchIn(Duration.ofMillis(20));

    assertThat(lanes.toDefer(received).keySet())
        .containsExactlyElementsOf(received.subList(BATCH, 3 * BATCH));
  }

  @Test
  void quickGroupIsDeferredWhenItStalls() {
    List<MessageTask> received = receive("A", 3 * BATCH);
    applyBatchIn(Duration.ofMillis(5));

    lanes.take(BATCH);
    now.addAndGet(DEFER_AFTER.toNanos());

    assertThat(lanes.toDefer(received)).hasSize(2 * BATCH);
  }

  @Test
  void largeBatchMayTakeAsLongAsDeferringItWould() {
    List<MessageTask> received = receive("A", 256);
    lanes.take(256);

    now.addAndGet(Duration.ofMillis(127).toNanos());
    assertThat(lanes.toDefer(received)).isEmpty();

    now.addAndGet(Duration.ofMillis(1).toNanos());
    assertThat(lanes.toDefer(received)).hasSize(256);
  }

  @Test
  void slowGroupIsDeferredAloneAfterTheQuickOnesOfItsQueue() {
    List<MessageTask> quick = receive("A", 3 * BATCH);
    applyBatchIn(Duration.ofMillis(5));

    List<MessageTask> slow = receive("B", 1);

    List<MessageTask> received = Stream.concat(quick.stream(), slow.stream()).toList();
    assertThat(lanes.toDefer(received)).isEmpty();

    applyBatchIn(Duration.ofMillis(5));
    assertThat(lanes.take(1)).isPresent();
    applyBatchIn(Duration.ofMillis(5));

    assertThat(lanes.toDefer(received).keySet()).containsExactlyElementsOf(slow);
  }

  /** The broker can deliver a group from two queues, after their number has changed. */
  @Test
  void laterShipmentIsNotDeferredBeforeAnEarlierOneOfItsGroup() {
    List<MessageTask> earlier = receive("A", 2);
    List<MessageTask> later = receive("A", 2);

    assertThat(lanes.toDefer(later)).isEmpty();
    defer(earlier);
    assertThat(lanes.toDefer(later).keySet()).containsExactlyElementsOf(later);
  }

  @Test
  void deferredMessageOutlivesItsInvisibleTime() {
    AtomicBoolean isInvisible = new AtomicBoolean(true);
    MessageLease lease = new MessageLease(isInvisible::get, () -> Duration.ZERO);
    List<MessageTask> received = List.of(task("test", "A", lease, false));
    lanes.add(received);

    defer(received);
    isInvisible.set(false);

    assertThat(lease.isValid()).isTrue();
  }

  @Test
  void batchHasAsFewGroupsAsPossible() {
    List<MessageTask> first = receive("A", BATCH);
    receive("B", BATCH);

    assertThat(takeMessages().tasks()).isEqualTo(first);
  }

  @Test
  void batchHasOneTopicAndNoSuspect() {
    MessageTask first = task("orders", "A", MessageLease.unlimited(), false);
    MessageTask second = task("orders", "B", MessageLease.unlimited(), false);
    MessageTask otherTopic = task("payments", "A", MessageLease.unlimited(), false);
    MessageTask suspect = task("payments", "B", MessageLease.unlimited(), true);
    lanes.add(List.of(first, second, otherTopic, suspect));

    assertThat(takeMessages().tasks()).containsExactly(first, second);
    assertThat(takeMessages().tasks()).containsExactly(otherTopic);
    assertThat(takeMessages().tasks()).containsExactly(suspect);
  }

  @ParameterizedTest
  @ValueSource(strings = {"A", "B"})
  void noMessageJoinsABatchWhoseBodiesHaveReachedOneMegabyte(String laterGroup) {
    List<MessageTask> received =
        List.of(sized("A", (1 << 20) - 1), sized(laterGroup, 1), sized(laterGroup, 1));
    lanes.add(received);

    assertThat(takeMessages().tasks()).isEqualTo(received.subList(0, 2));
  }

  @Test
  void nothingIsDeferredWhileDeferredBodiesFillTheirMemory() {
    List<MessageTask> received =
        List.of(sized("A", (int) BodyLimits.deferred() - 1), sized("B", 1), sized("C", 1));
    lanes.add(received);
    defer(received.subList(0, 1));
    defer(received.subList(1, 2));

    assertThat(lanes.toDefer(received.subList(2, 3))).isEmpty();

    lanes.end((Lanes.Turn.Messages) lanes.take(1).orElseThrow(), new Outcome.Applied(false));
    assertThat(lanes.toDefer(received.subList(2, 3))).hasSize(1);
  }

  @Test
  void heldMessagesComeBeforeLaterDeliveries() {
    List<MessageTask> received = receive("A", 2);

    lanes.end((Lanes.Turn.Messages) lanes.take(1).orElseThrow(), new Outcome.Applied(true));

    assertThat(lanes.take(1))
        .contains(new Lanes.Turn.Loads(LaneTask.Load.HELD, List.of(received.get(0).key())));
  }

  /** Another worker may have applied it, or an operator may have paused its group. */
  @Test
  void heldMessageThatIsNotProcessedLeavesItsLaneToLaterDeliveries() {
    GroupKey key = ProcessingFixture.key("A");
    MessageTask delivered = new MessageTask(TestDelivery.first().envelope(sequenced("A", 3)));
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.process(sequenced("A", 2));
      fixture.process(sequenced("A", 1));
      Envelope held = fixture.processing().waiting().nextHeld(key).orElseThrow();
      lanes.add(List.of(new MessageTask(held), delivered));
    }

    lanes.end((Lanes.Turn.Messages) lanes.take(1).orElseThrow(), new Outcome.Unprocessed());

    assertThat(takeMessages().tasks()).containsExactly(delivered);
  }

  /** Otherwise a worker could have no idle handler after an outage, and never defer again. */
  @Test
  void stalledLaneOccupiesAHandlerUntilItWakes() {
    GroupKey key = receive("A", 1).get(0).key();
    takeMessages();

    lanes.sleep(key, Duration.ofSeconds(1), /* isStalled= */ true, /* isFull= */ false);
    assertThat(capacity.idleHandlers()).isEqualTo(3);

    lanes.wake(key);
    assertThat(capacity.idleHandlers()).isEqualTo(4);
  }

  /** The end of a load removes the first task of each of its lanes. */
  @Test
  void loadIsSharedOnlyWithLoadsOfItsKindAndTopic() {
    GroupKey first = new GroupKey("consumers", "test", "first");
    GroupKey last = new GroupKey("consumers", "test", "last");
    lanes.open(first, LaneTask.Load.DEFERRED);
    receive("delivered", 1);
    lanes.open(new GroupKey("consumers", "test", "held"), LaneTask.Load.HELD);
    lanes.open(new GroupKey("consumers", "other", "elsewhere"), LaneTask.Load.DEFERRED);
    lanes.open(last, LaneTask.Load.DEFERRED);

    assertThat(lanes.take(BATCH))
        .contains(new Lanes.Turn.Loads(LaneTask.Load.DEFERRED, List.of(first, last)));
  }

  /** Otherwise the message would be loaded and attempted again. */
  @Test
  void rowOfAMessageThatEndedWhileItWasStoredIsNotLoaded() {
    List<MessageTask> received = receive("A", 1);
    lanes.toDefer(received);
    DeferredCopy copy = new DeferredCopy(1, "id");
    applyBatchIn(Duration.ZERO);
    received.get(0).envelope().lease().setCopy(copy);

    lanes.storeEnded(received, true);

    assertThat(lanes.toLoad(received.get(0).key()))
        .contains(new WaitingMessages.Request.Deferred(Set.of(copy), true));
  }

  private void defer(List<MessageTask> messages) {
    assertThat(lanes.toDefer(messages)).hasSameSizeAs(messages);
    lanes.storeEnded(messages, true);
  }

  private Lanes.Turn.Messages takeMessages() {
    return (Lanes.Turn.Messages) lanes.take(BATCH).orElseThrow();
  }

  private List<MessageTask> receive(String group, int count) {
    List<MessageTask> tasks =
        IntStream.rangeClosed(1, count)
            .mapToObj(_ -> task("test", group, MessageLease.unlimited(), false))
            .toList();
    lanes.add(tasks);
    return tasks;
  }

  private static MessageTask task(
      String topic, String group, MessageLease lease, boolean isSuspect) {
    GroupKey key = new GroupKey("consumers", topic, group);
    return new MessageTask(Envelope.of(key, sequenced(group, 1), lease, isSuspect));
  }

  private static MessageTask sized(String group, int bytes) {
    RawMessage raw = sequenced(group, 1).withBody(new byte[bytes]);
    GroupKey key = new GroupKey("consumers", "test", group);
    return new MessageTask(Envelope.of(key, raw, MessageLease.unlimited(), false));
  }

  private void applyBatchIn(Duration time) {
    Lanes.Turn.Messages turn = takeMessages();
    now.addAndGet(time.toNanos());
    lanes.end(turn, new Outcome.Applied(false));
  }
}
