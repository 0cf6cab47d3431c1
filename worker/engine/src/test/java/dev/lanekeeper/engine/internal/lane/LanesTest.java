package dev.lanekeeper.engine.internal.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.Envelope;
import dev.lanekeeper.engine.internal.process.MessageLease;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.trace.DeliveryTrace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The decisions of the lanes, with a clock that the test advances. */
class LanesTest {
  private static final Duration DEFER_AFTER = Duration.ofMillis(50);
  private static final int BATCH = 32;

  private final AtomicLong now = new AtomicLong();
  private final Lanes lanes =
      new Lanes(new Capacity(4, 4, now::get), DEFER_AFTER, () -> {}, now::get);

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
  void quickGroupIsDeferredWithASlowOneOfItsQueue() {
    List<MessageTask> quick = receive("A", 3 * BATCH);
    applyBatchIn(Duration.ofMillis(5));

    List<MessageTask> slow = receive("B", 1);

    assertThat(lanes.toDefer(Stream.concat(quick.stream(), slow.stream()).toList()))
        .hasSize(2 * BATCH + 1);
  }

  private List<MessageTask> receive(String group, int count) {
    List<MessageTask> tasks =
        IntStream.rangeClosed(1, count).mapToObj(n -> task(sequenced(group, n))).toList();
    lanes.add(tasks);
    return tasks;
  }

  private static MessageTask task(RawMessage raw) {
    GroupKey key = new GroupKey("consumers", raw.topic(), raw.messageGroup());
    return new MessageTask(
        Envelope.of(key, raw, MessageLease.unlimited(), false), DeliveryTrace.NONE);
  }

  private void applyBatchIn(Duration time) {
    Lanes.Turn.Messages turn = (Lanes.Turn.Messages) lanes.take(BATCH).orElseThrow();
    now.addAndGet(time.toNanos());
    lanes.end(turn, new Outcome.Applied(false));
  }
}
