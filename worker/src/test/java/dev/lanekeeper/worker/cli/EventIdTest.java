package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands change only the head that the operator has named. */
class EventIdTest {
  private static final MessageHandler REJECTING =
      (_, _) -> {
        throw new RejectedMessageException("negative");
      };

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @ParameterizedTest
  @ValueSource(strings = {"e-1", "-5", "it's $HOME", "@pom.xml"})
  void repeatedSkipFromTheExplanationLeavesTheNextHeadAlone(String eventId) throws IOException {
    park(eventId);
    park("next");
    List<String> commands = groups("explain A").shownCommands();
    String skip = commands.getLast();

    assertThat(CommandRun.pasted(REJECTING, skip).exitCode()).isZero();
    fixture.drain("A");
    CommandRun repeated = CommandRun.pasted(REJECTING, skip);

    assertThat(repeated.exitCode()).isEqualTo(65);
    assertThat(repeated.err())
        .contains("is blocked by event next, not by " + eventId + "; nothing was skipped");
    assertThat(fixture.query("select event_id from held_message where status = 'dead'"))
        .containsExactly(eventId);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "skip-head --all-conflicts",
        "replace-head --body=pom.xml",
        "revert-head",
        "accept-head"
      })
  void anotherHeadIsRefusedAndNothingIsRecorded(String command) {
    park("e-1");

    CommandRun refused = groups(command + " A --event-id=e-0 --reason=test");

    assertThat(refused.exitCode()).isEqualTo(65);
    assertThat(refused.err()).contains("is blocked by event e-1, not by e-0");
    assertThat(fixture.query("select action from operator_action")).isEmpty();
  }

  @Test
  void correctedHeadKeepsItsEventId() {
    park("e-1");
    groups("replace-head A --event-id=e-1 --body=pom.xml --reason=test");

    assertThat(groups("explain A").out())
        .containsPattern("replace-head .* --event-id e-1 ")
        .containsPattern("revert-head .* --event-id e-1 ");
    assertThat(groups("revert-head A --event-id=e-1 --reason=test").exitCode()).isZero();
  }

  @Test
  void selectionByErrorTakesNoEventId() {
    park("e-1");

    assertThat(groups("skip-head --error-like=negative --event-id=e-1 --reason=test").exitCode())
        .isEqualTo(64);
  }

  private void park(String eventId) {
    fixture.handlerDoes(REJECTING);
    fixture.process(Messages.unsequenced("A", eventId, "{}"));
  }

  private CommandRun groups(String arguments) {
    return CommandRun.of(fixture, REJECTING, ("groups " + arguments).split(" ", -1));
  }
}
