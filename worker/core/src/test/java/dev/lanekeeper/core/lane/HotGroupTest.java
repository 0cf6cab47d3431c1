package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sentTo;
import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the deferred messages of one group's backlog, with a clock that the test advances. */
class HotGroupTest {
  private static final Duration DEFER_AFTER = Duration.ofMillis(50);
  private static final Duration QUICK = Duration.ofMillis(5);
  private static final String QUEUE = "broker/0";
  private static final int SHIPMENT = 32;

  private long now;
  private final Lanes lanes =
      new Lanes(
          new Capacity(4, 4, Capacity.Share.unlimited(), () -> now),
          DEFER_AFTER,
          () -> {},
          () -> now);

  /** Pull mode has the larger shipments. */
  @ParameterizedTest
  @ValueSource(ints = {SHIPMENT, 256})
  void quickGroupThatIsAloneInItsQueueIsNotDeferred(int shipment) {
    assertThat(deferredOf("hot", 3072, shipment, QUICK)).isZero();
  }

  @Test
  void groupInAnotherQueueNeedsNoRoom() {
    receive("broker/1", "other", 1);
    applyNextIn(QUICK);

    assertThat(deferredOf("hot", 3072, SHIPMENT, QUICK)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"59, 32", "60, 0"})
  void groupIsDeferredForAMinuteAfterAnotherGroupOfItsQueue(int seconds, int deferred) {
    receive(QUEUE, "other", 1);
    applyNextIn(Duration.ofSeconds(seconds));

    assertThat(lanes.toDefer(receive(QUEUE, "hot", SHIPMENT))).hasSize(deferred);
  }

  @Test
  void groupIsDeferredAsSoonAsAnotherGroupAppears() {
    deferredOf("hot", 3072, SHIPMENT, QUICK);
    receive(QUEUE, "other", 1);

    assertThat(lanes.toDefer(receive(QUEUE, "hot", SHIPMENT))).hasSize(SHIPMENT);
  }

  /** Each message adds 10 ms of lag, so the hundredth completes a second. */
  @Test
  void slowGroupIsDeferredOnceItLagsByASecond() {
    assertThat(deferredOf("hot", 640, SHIPMENT, Duration.ofMillis(20))).isEqualTo(640 - 100);
  }

  @Test
  void groupThatStandsForItsQueueMayBeSlow() {
    String group = QueueGroup.name("broker", 0);

    assertThat(deferredOf(group, 640, SHIPMENT, Duration.ofMillis(900))).isZero();
  }

  @Test
  void hangingGroupIsDeferredAfterASecond() {
    List<MessageTask> shipment = receive(QUEUE, "hot", SHIPMENT);
    lanes.take(1);

    now += Duration.ofMillis(999).toNanos();
    assertThat(lanes.toDefer(shipment)).isEmpty();

    now += Duration.ofMillis(1).toNanos();
    assertThat(lanes.toDefer(shipment)).hasSize(SHIPMENT);
  }

  @Test
  void failingGroupIsDeferredAtOnce() {
    List<MessageTask> shipment = receive(QUEUE, "hot", SHIPMENT);
    lanes.take(1);

    lanes.sleep(shipment.getFirst().key(), QUICK, /* isStalled= */ false, /* isFull= */ false);

    assertThat(lanes.toDefer(shipment)).hasSize(SHIPMENT);
  }

  @Test
  void singleMessageIsNoHotGroup() {
    assertThat(lanes.toDefer(receive(QUEUE, "slow", 1))).hasSize(1);
  }

  /** Otherwise one pause of the machine would defer the rest of a backlog. */
  @Test
  void groupThatIsQuickAgainCatchesUpWithItsDeferredMessages() {
    List<MessageTask> stalled = receive(QUEUE, "hot", SHIPMENT);
    applyNextIn(Duration.ofMinutes(10));
    assertThat(defer(stalled)).isEqualTo(SHIPMENT - 1);

    applyNextIn(QUICK);

    assertThat(defer(receive(QUEUE, "hot", SHIPMENT))).isZero();
  }

  /** Applies a backlog, and offers each shipment for deferring before each of its messages. */
  private int deferredOf(String group, int messages, int shipmentSize, Duration timePerMessage) {
    int deferred = 0;
    for (int received = 0; received < messages; received += shipmentSize) {
      List<MessageTask> shipment = receive(QUEUE, group, shipmentSize);
      while (!shipment.getLast().isDurable()) {
        int stored = defer(shipment);
        deferred += stored;
        if (stored == 0) {
          applyNextIn(timePerMessage);
        }
      }
    }
    return deferred;
  }

  private int defer(List<MessageTask> shipment) {
    Set<MessageTask> stored = lanes.toDefer(shipment).keySet();
    lanes.storeEnded(stored, true);
    return stored.size();
  }

  private void applyNextIn(Duration time) {
    Lanes.Turn.Messages turn = (Lanes.Turn.Messages) lanes.take(1).orElseThrow();
    now += time.toNanos();
    lanes.end(turn, new Outcome.Applied(false));
  }

  private List<MessageTask> receive(String queue, String group, int count) {
    List<MessageTask> tasks =
        IntStream.rangeClosed(1, count)
            .mapToObj(number -> sentTo(queue, number, sequenced(group, number)))
            .map(raw ->
                Envelope.of(ProcessingFixture.key(group), raw, MessageLease.unlimited(), false))
            .map(MessageTask::new)
            .toList();
    lanes.add(tasks);
    return tasks;
  }
}
