package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What commands advise for a group that waits for a missing number. */
class GapAdviceTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void refusedSkipNamesWhenItWillWork() {
    fixture.process(sequenced("A", 2));

    assertThat(run("groups", "skip-head", "A", "--reason=test").err())
        .contains("is waiting, not parked", "--gap-timeout");

    passGapTimeout();
    assertThat(run("groups", "skip-head", "A", "--reason=test").exitCode()).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {4711, 900_000_000_000L})
  void adviceContinuesANewGroupWhoseNumbersBeginLater(long first) throws IOException {
    fixture.process(sequenced("A", first));
    fixture.process(sequenced("A", first + 1));
    assertThat(explain().out()).contains("--first-sequence any", "groups skip-head");

    restartWithAnyFirstSequence();
    passGapTimeout();
    assertThat(explain().out()).contains("--first-sequence any");
    CommandRun skipped =
        CommandRun.pasted((_, _) -> Optional.empty(), explain().shownCommands().get(0));

    assertThat(skipped.exitCode()).as(skipped.err()).isZero();
    fixture.drain("A");
    fixture.process(sequenced("A", first + 2));
    assertThat(fixture.effects("A"))
        .map(Long::valueOf)
        .containsExactly(first, first + 1, first + 2);
  }

  @Test
  void groupThatHasBegunGetsNeitherThatAdviceNorALongerSkip() {
    restartWithAnyFirstSequence();
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 20_000));
    passGapTimeout();

    assertThat(explain().out()).doesNotContain("--first-sequence");
    assertThat(run("groups", "skip-head", "A", "--reason=test").err()).contains("not more than");
  }

  private void restartWithAnyFirstSequence() {
    ConsumerRules rules = ConsumerRules.DEFAULT.with(Rule.FIRST_SEQUENCE, "any");
    fixture
        .database()
        .jdbi()
        .useTransaction(
            handle -> new RecordedRules().write(handle, ProcessingFixture.CONSUMER_GROUP, rules));
    fixture.uses(rules);
  }

  private void passGapTimeout() {
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
  }

  private CommandRun explain() {
    return run("groups", "explain", "A");
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
  }
}
