package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.process.FailureRules.Action;
import dev.lanekeeper.core.process.FailureRules.Verdict;
import dev.lanekeeper.core.process.failure.RetryPolicy;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of what follows a failure, for a message with three attempts. */
class FailureRulesTest {
  private static final Duration DELAY = Duration.ofSeconds(1);

  private final FailureRules rules = new FailureRules(new RetryPolicy(3, DELAY, DELAY, DELAY));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # failures in a row                       | others settle | then    | attempts | waits
          bug                                       | true          | RETRY   | 1        | 0
          bug bug                                   | true          | RETRY   | 2        | 0
          bug bug bug                               | true          | GIVE_UP | 3        | 0
          rejected                                  | true          | GIVE_UP | 0        | 0
          outage outage outage outage               | true          | WAIT    | 0        | 4
          bug bug outage                            | true          | WAIT    | 2        | 1
          outage outage bug                         | true          | RETRY   | 1        | 0
          lock lock lock lock lock                  | true          | WAIT    | 0        | 5
          slow slow                                 | true          | WAIT    | 0        | 2
          slow slow slow                            | true          | RETRY   | 1        | 0
          slow slow slow slow slow                  | true          | GIVE_UP | 3        | 0
          slow slow lock slow                       | true          | RETRY   | 1        | 0
          slow slow outage slow                     | true          | WAIT    | 0        | 4
          slow slow slow                            | false         | WAIT    | 0        | 3
          slow slow slow slow slow slow slow slow slow slow | false | RETRY   | 1        | 0
          """)
  void deliveredMessageWaitsIsRetriedOrIsGivenUp(
      String failures, boolean othersSettle, Action action, int attempts, int waits) {
    Envelope message = TestDelivery.first().envelope(sequenced("A", 1));
    List<Action> actions = new ArrayList<>();
    for (String failure : failures.split(" ", -1)) {
      int attempt = message.failures().counted() + 1;
      Verdict verdict =
          rules.decide(message, attempt, failure(failure), othersSettle ? actions.size() : 0);
      actions.add(verdict.action());
      message = message.after(verdict.failures());
    }

    assertThat(actions).endsWith(action);
    assertThat(message.failures().counted()).isEqualTo(attempts);
    assertThat(message.failures().waits()).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({
    "bug, RETRY, GIVE_UP, RETRY",
    "rejected, GIVE_UP, GIVE_UP, RETRY",
    "outage, WAIT, WAIT, WAIT"
  })
  void redriveHasOneAttemptAndADeadLetterIsNotGivenUpAgain(
      String failure, Action held, Action redriven, Action replayed) {
    DecodedMessage decoded = new Decoder("tests", KeyRules.DEFAULT).decode(sequenced("A", 1));
    HeldMessage message =
        IncomingMessage.of(decoded, () -> DELAY).hold(Reason.BEHIND, 0, Optional.empty());
    HeldRow row = new HeldRow(1, message, Instant.EPOCH, OptionalLong.empty());

    assertThat(
            Stream.<Source.Stored>of(
                    new Source.Held(row),
                    new Source.Redrive(row),
                    new Source.DeadLetter(row, _ -> {}))
                .map(source -> Envelope.of(ProcessingFixture.key("A"), source))
                .map(envelope -> rules.decide(envelope, 1, failure(failure), 0).action()))
        .containsExactly(held, redriven, replayed);
  }

  private static Exception failure(String name) {
    return switch (name) {
      case "bug" -> new IllegalStateException();
      case "rejected" -> new RejectedMessageException("wrong");
      case "outage" -> new SQLException("connection refused", "08001");
      case "lock" -> new SQLException("canceling statement due to lock timeout", "55P03");
      case "slow" -> new SQLException("canceling statement due to statement timeout", "57014");
      default -> throw new IllegalArgumentException(name);
    };
  }
}
