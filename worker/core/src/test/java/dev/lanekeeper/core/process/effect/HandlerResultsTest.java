package dev.lanekeeper.core.process.effect;

import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A handler's result is stored, and passed to {@code repeated} when a duplicate arrives. */
@ParameterizedClass
@EachDatabase
class HandlerResultsTest {
  private final ProcessingFixture fixture;
  private final ResultHandler handler = new ResultHandler();

  HandlerResultsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE);
    fixture.handlerDoes(handler);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void repeatedIsCalledWithTheResultForEachDuplicate() {
    handler.answer = Optional.of("yes");
    fixture.process(sequenced("A", 1));
    assertThat(handler.repeatedCalls).isEmpty();

    fixture.process(redelivered(sequenced("A", 1), 2));
    fixture.process(sequenced("A", 1));
    assertThat(handler.repeatedCalls).containsExactly("1: yes", "1: yes");
    assertThat(fixture.runs()).isEqualTo(1);
  }

  @Test
  void repeatedIsNotCalledWithoutAResult() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 1));
    assertThat(handler.repeatedCalls).isEmpty();
  }

  @Test
  void failureInRepeatedDoesNotChangeTheOutcome() {
    handler.answer = Optional.of("yes");
    handler.broken = true;
    fixture.process(sequenced("A", 1));
    assertThat(fixture.process(sequenced("A", 1)))
        .isEqualTo(new Outcome.Duplicate(Optional.of("yes")));
    assertThat(fixture.changes()).containsExactly("not given back: cannot answer");
    assertThat(fixture.failures()).isEmpty();
  }

  @Test
  void longestResultFits() {
    handler.answer = Optional.of("\u00e4".repeat(MessageHandler.MAX_RESULT_LENGTH));
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    fixture.process(sequenced("A", 1));
    assertThat(handler.repeatedCalls).containsExactly("1: " + handler.answer.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"too long", "with a NUL"})
  void resultThatCannotBeStoredFailsTheAttemptAndSaysWhy(String kind) {
    handler.answer =
        Optional.of(
            kind.equals("too long") ? "x".repeat(MessageHandler.MAX_RESULT_LENGTH + 1) : "a\0b");
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.DeadLettered(Fate.DEAD_LETTERED, Reason.ATTEMPTS, false));
    assertThat(fixture.effects("A")).isEmpty();
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("the handler's result")
        .containsAnyOf("at most 1000000", "NUL character");
  }

  @Test
  void repeatedIsCalledWithTheResultOfAHeldMessage() {
    handler.answer = Optional.of("late");
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    assertThat(fixture.drain("A")).hasSize(1);
    fixture.process(sequenced("A", 2));
    assertThat(handler.repeatedCalls).containsExactly("2: late");
    assertThat(fixture.groupsToDrain()).doesNotContain(key("A"));
  }

  private static final class ResultHandler implements MessageHandler {
    private final List<String> repeatedCalls = new ArrayList<>();
    private Optional<String> answer = Optional.empty();
    private boolean broken;

    @Override
    public Optional<String> handle(Message message, Handle handle) {
      return answer;
    }

    @Override
    public void repeated(Message message, String result) {
      if (broken) {
        throw new IllegalStateException("cannot answer");
      }
      repeatedCalls.add(message.dedupKey().id() + ": " + result);
    }
  }
}
