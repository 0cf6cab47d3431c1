package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which messages of a submission may be acknowledged, with a clock that the test advances. */
class SubmissionTest {
  private static final Duration DEFER_AFTER = Duration.ofMillis(50);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final AtomicLong now = new AtomicLong();
  private final Capacity capacity = new Capacity(4, 4, Capacity.Share.unlimited(), now::get);
  private final Lanes lanes = new Lanes(capacity, DEFER_AFTER, () -> {}, now::get);
  private final List<MessageTask> messages =
      Stream.of("A", "B", "C").map(SubmissionTest::task).toList();
  private final Submission submission =
      new Submission(
          messages,
          lanes,
          capacity,
          fixture.processing().deferrals(),
          new LaneSettings(4, Optional.of(DEFER_AFTER), 10, OptionalDouble.empty()),
          now::get);

  @BeforeEach
  void submit() {
    lanes.add(messages);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void acknowledgingEndsAtTheFirstMessageThatReturns() throws InterruptedException {
    endNext(new Outcome.Applied(false));
    assertThat(submission.durableCount()).isOne();
    assertThat(submission.awaitOrDefer(Duration.ofNanos(-1))).isFalse();

    endNext(new Outcome.Unprocessed());
    endNext(new Outcome.Applied(false));

    assertThat(submission.awaitOrDefer(Duration.ZERO)).isTrue();
    assertThat(submission.durableCount()).isOne();
  }

  @Test
  void unfinishedMessagesMayBeAcknowledgedOnceTheyAreStored() {
    endNext(new Outcome.Applied(false));
    submission.deferIfDue();
    assertThat(submission.durableCount()).isOne();

    now.addAndGet(DEFER_AFTER.toNanos() + 1);
    submission.deferIfDue();

    assertThat(submission.durableCount()).isEqualTo(3);
    assertThat(fixture.query("select message_group from deferred_message"))
        .containsExactlyInAnyOrder("B", "C");
  }

  @Test
  void messagesThatCannotBeStoredAreNotAcknowledged() {
    fixture.database().jdbi().useHandle(handle -> handle.execute("drop table deferred_message"));

    now.addAndGet(DEFER_AFTER.toNanos() + 1);
    submission.deferIfDue();

    assertThat(submission.durableCount()).isZero();
    assertThat(submission.hasEnded()).isFalse();
  }

  private void endNext(Outcome outcome) {
    lanes.end((Lanes.Turn.Messages) lanes.take(1).orElseThrow(), outcome);
  }

  private static MessageTask task(String group) {
    return new MessageTask(
        Envelope.of(
            ProcessingFixture.key(group), sequenced(group, 1), MessageLease.unlimited(), false));
  }
}
