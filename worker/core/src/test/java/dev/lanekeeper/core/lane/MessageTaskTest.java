package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Thousands of deferred messages can wait for a retry, so they must not keep their exceptions. */
class MessageTaskTest {
  private final Envelope message =
      Envelope.of(
          ProcessingFixture.key("A"),
          sequenced("A", 1).withStoredAt(Optional.of(Instant.EPOCH)),
          MessageLease.unlimited(),
          /* isSuspect= */ false);
  private final MessageTask task = new MessageTask(message);
  private final Outcome.TryAgain retry =
      new Outcome.TryAgain(Duration.ofMinutes(5), new IllegalStateException("failed"), message);

  @Test
  void failureIsKeptOnlyUntilTheMessageIsDeferred() {
    task.update(retry);
    assertThat(lastFailure()).contains(retry.cause());

    message.lease().markDeferred();
    task.complete(new Outcome.Deferred());
    assertThat(lastFailure()).isEmpty();

    task.update(retry);
    assertThat(lastFailure()).isEmpty();
  }

  private Optional<Throwable> lastFailure() {
    return task.describe().orElseThrow().lastFailure();
  }
}
