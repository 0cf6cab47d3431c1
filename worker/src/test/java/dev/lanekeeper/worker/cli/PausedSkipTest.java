package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.process.effect.ScriptedEffectHandler;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.HealthyHeadException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RetriedMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code skip-head} on a paused group, whose row does not say why it was blocked. */
@ParameterizedClass
@EachDatabase
class PausedSkipTest {
  @AutoClose private final ProcessingFixture fixture;

  PausedSkipTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void messageThatIsRetriedForeverBecomesADeadLetterAndItsGroupStaysPaused(boolean hasSequences) {
    DeferredRows.add(
        fixture,
        hasSequences ? sequenced("A", 1) : unsequenced("A", "1"),
        hasSequences ? sequenced("A", 2) : unsequenced("A", "2"));
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("the account is locked");
    });
    RetriedMessage first = RetriedMessage.deferred(fixture.processing(), "A").fails(5);
    pause();
    assertRefused("holds no message");
    first.attempt();
    RetriedMessage.deferred(fixture.processing(), "A").attempt();
    assertThat(run("groups", "explain", "A").out())
        .contains("the account is locked", "groups skip-head");

    CommandRun skipped = skip("--event-id=1");

    assertThat(skipped.exitCode()).isZero();
    assertThat(skipped.out()).doesNotContain("never failed");
    assertThat(skip("--event-id=1").err()).contains("nothing was skipped");
    assertThat(run("dead-letters", "list").out()).contains("A/1", "the account is locked");
    assertThat(run("groups", "explain", "A").out()).startsWith("ada paused it");
    assertThat(fixture.query("select event_id from attempt")).isEmpty();
    fixture.handlerSucceeds();
    assertThat(fixture.drain("A")).isEmpty();
    run("groups", "resume", "A");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("2");
  }

  @Test
  void runbookContinuesAGroupWithoutItsFirstMessage() throws IOException {
    String runbook = Files.readString(Checkout.ROOT.resolve("ops/README.md"));
    String section = runbook.split("(?m)^## Messages are late$", -1)[1].split("(?m)^## ", -1)[0];
    List<String> commands =
        section
            .lines()
            .filter(line -> line.strip().startsWith("java "))
            .map(line -> line.split("worker.jar ", -1)[1])
            .toList();

    for (String command : commands) {
      assertThat(run(Runbook.words(command, Map.of("MESSAGE_GROUP", "A", "ID", "1"))).exitCode())
          .isZero();
      fixture.process(unsequenced("A", "1"));
    }
    fixture.process(unsequenced("A", "2"));

    assertThat(fixture.effects("A")).containsExactly("2");
  }

  @Test
  void scriptSkipsAHeadThatHasNeverFailedAndTheResultSaysSo() {
    pause();
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.process(Messages.last("A", 3));

    assertThat(skip().out()).contains("A#1", "it had never failed", "stays paused");
    assertThat(skip("--event-id=2", "--output=json").out()).contains("it had never failed");
    assertThat(skip().out()).contains("it had never failed", "the group has ended");
  }

  @Test
  void answerToTheQuestionSkipsOnlyTheHeadThatItNamed() {
    pause();
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));

    HealthyHeadException question =
        assertThrows(
            HealthyHeadException.class,
            () -> execute(new SkipHeadAction(ExpectedHead.ANY, false, true)));
    assertThat(question).hasMessageContaining("A#1 has never failed");
    assertThat(skip().out()).as("another operator").contains("A#1");

    assertThatThrownBy(() -> execute(new SkipHeadAction(question.head())))
        .hasMessageContaining("nothing was skipped");
  }

  @Test
  void headThatHasFailedNeedsNoQuestion() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    pauseParked("attempts");

    assertThat(execute(new SkipHeadAction(ExpectedHead.ANY, false, true)))
        .contains("is a dead letter now")
        .doesNotContain("never failed");
  }

  @Test
  void gapIsNotSkipped() {
    fixture.process(sequenced("A", 3));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    pauseParked("gap");

    assertRefused("waits for sequence 1");
  }

  @Test
  void conflictWithAnAppliedMessageIsNotSkipped() {
    fixture.process(unsequenced("A", "1"));
    fixture.process(unsequenced("A", "1", "{\"other\":true}"));
    pauseParked("conflict");

    assertRefused("conflict");
    assertThat(skip("--all-conflicts").exitCode()).isEqualTo(ExitCode.DATA.code());
  }

  @Test
  void headThatConflictsWithALaterMessageIsNotSkipped() {
    pause();
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 1, "{\"other\":true}"));

    assertRefused("conflict");
  }

  @Test
  void partlyAppliedMessageIsNotSkipped() {
    fixture.handlerDoes((_, handle) -> {
      try (Statement commit = handle.getConnection().unwrap(Connection.class).createStatement()) {
        commit.execute("commit");
      }
      throw new IllegalStateException("after the commit");
    });
    fixture.processWithRetries(sequenced("A", 1));
    pauseParked("partly applied");

    assertRefused("partly applied");
  }

  @Test
  void headIsNotSkippedWhileItsCallIsClaimedOrUnknown() {
    ScriptedEffectHandler caller = new ScriptedEffectHandler();
    caller.during = ScriptedEffectHandler::die;
    fixture.useEffectHandler(caller, OnUnknownEffect.AUTO);
    assertThatThrownBy(() -> fixture.process(sequenced("A", 1)))
        .isInstanceOf(ScriptedEffectHandler.Killed.class);
    pause();
    fixture.process(sequenced("A", 1));

    assertRefused("may be calling");
    execute("update effect set claimed_until = timestamp '2020-01-01 00:00:00'");
    assertRefused("it is unknown whether");
    execute("update effect set state = 'unknown'");
    assertRefused("effects resolve");

    String key = fixture.query("select idempotency_key from effect").get(0);
    run("effects", "resolve", key, "--did-not-happen", "--reason=asked");
    assertThat(skip().exitCode()).isZero();
  }

  @Test
  void lastMessageOfASequenceEndsItsGroup() {
    pause();
    fixture.process(Messages.last("A", 1));

    assertThat(skip().out()).contains("the group has ended");
  }

  private void assertRefused(String why) {
    String rows = "select concat(position, status) from held_message order by position";
    List<String> before = fixture.query(rows);

    CommandRun run = skip();

    assertThat(run.exitCode()).isEqualTo(ExitCode.DATA.code());
    assertThat(run.err()).contains(why);
    assertThat(fixture.query(rows)).isEqualTo(before);
    assertThat(run("groups", "explain", "A").out()).doesNotContain("skip-head");
  }

  private void pauseParked(String reason) {
    assertThat(fixture.query("select reason from message_group where state = 'parked'"))
        .containsExactly(reason);
    pause();
  }

  private void pause() {
    run("groups", "pause", "A", "--reason=test", "--author=ada");
  }

  private CommandRun skip(String... options) {
    return run(
        Stream.concat(Stream.of("groups", "skip-head", "A", "--reason=test"), Stream.of(options))
            .toArray(String[]::new));
  }

  private String execute(SkipHeadAction action) {
    return new GroupOperations(fixture.database().jdbi())
        .execute(ProcessingFixture.key("A"), action, new Operator("ada", "test"));
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
  }
}
