package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.process.effect.ScriptedEffectHandler;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.engine.internal.store.DeadLetterSummary;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ManyRows;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A list is complete, or says that it is not. */
@ParameterizedClass
@EachDatabase
class CompleteListsTest {
  private static final int MANY = 10_001;

  @AutoClose private final ProcessingFixture fixture;
  private final ManyRows rows;

  CompleteListsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    rows = new ManyRows(fixture.database());
  }

  @Test
  void everyDeadLetterIsListedAndExportedOldestFirst() {
    rows.deadLetters(MANY, "{}".getBytes(UTF_8), "no currency\nsecond line");
    List<String> names = numbered("g%1$d/%1$d");

    assertThat(column("name", "dead-letters", "list", "--output=json")).isEqualTo(names);
    List<JsonNode> exported =
        run("dead-letters", "export").out().lines().map(JsonMapper.shared()::readTree).toList();
    assertThat(exported).map(letter -> letter.path("name").asString()).isEqualTo(names);
    assertThat(exported.get(MANY - 1).toString())
        .contains("second line", "\"body_base64\":\"e30=\"");
  }

  @Test
  void newestDeadLettersOfOneTimeAreInReverseOrder() {
    rows.inGroupA(5, HeldStatus.DEAD, Reason.REJECTED);
    fixture.execute("update held_message set held_at = current_timestamp");

    assertThat(
            DeadLetterSummary.newest(
                fixture.database().jdbi(), ProcessingFixture.CONSUMER_GROUP, 3))
        .map(DeadLetterSummary::name)
        .containsExactly("A/5", "A/4", "A/3");
  }

  @Test
  void everyBlockedGroupIsListed() {
    rows.groups(MANY, GroupState.PARKED);

    assertThat(column("group", "groups", "list", "--output=json")).isEqualTo(numbered("g%d"));
  }

  @Test
  void lastOfManyEffectsIsListedAndReconciled() {
    rows.claimedEffects(MANY - 1);
    ScriptedEffectHandler caller = new ScriptedEffectHandler();
    caller.failure = Optional.of(new IllegalStateException("no answer"));
    fixture.useEffectHandler(caller, OnUnknownEffect.PARK);
    fixture.processWithRetries(unsequenced("last", "1"));

    assertThat(column("group", "effects", "list", "--output=json")).hasSize(MANY).endsWith("last");
    CommandRun reconcile = run("effects", "reconcile");
    assertThat(reconcile.out()).contains(" last ");
    assertThat(reconcile.exitCode()).isEqualTo(ExitCode.DATA.code());
  }

  @Test
  void listOfOpenGroupsOrFinishedEffectsSaysThatItIsCut() {
    rows.groups(MANY, GroupState.OPEN);
    rows.claimedEffects(MANY);
    execute("update effect set state = 'done'");

    for (CommandRun cut :
        List.of(
            run("groups", "list", "--state=open"), run("effects", "list", "--effect-state=done"))) {
      assertThat(cut.out().lines()).hasSize(1 + 10_000);
      assertThat(cut.err()).contains("the list is not complete");
    }
    execute("delete from message_group where name = 'g1'");
    assertThat(run("groups", "list", "--state=open").err()).doesNotContain("not complete");
  }

  @Test
  void oldDeadLettersDoNotHideTheHead() {
    fixture.process(unsequenced("A", "applied"));
    rows.inGroupA(1001, HeldStatus.DEAD, Reason.REJECTED);
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "head"));

    assertThat(run("groups", "explain", "A").out())
        .contains("/test/A#head", "the handler is broken");
    assertThat(run("groups", "show", "A").out())
        .containsSubsequence("/many#e1000 ", "/test/A#head", "more dead letters")
        .doesNotContain("/many#e1001");
    assertThat(run("groups", "show", "A", "--output=json").out())
        .contains("\"more_dead_letters\":true");
  }

  @Test
  void earlierHeldMessagesDoNotHideAConflict() {
    fixture.process(unsequenced("A", "applied"));
    rows.inGroupA(1001, HeldStatus.HELD, Reason.BEHIND);
    fixture.process(unsequenced("A", "applied", "{\"other\":true}"));

    assertThat(run("groups", "explain", "A").out()).startsWith("/test/A#applied conflicts");
    assertThat(run("groups", "show", "A").out())
        .contains("/many#e1001")
        .doesNotContain("more dead letters");
  }

  private static List<String> numbered(String format) {
    return IntStream.rangeClosed(1, MANY).mapToObj(format::formatted).toList();
  }

  private List<String> column(String name, String... arguments) {
    return JsonMapper.shared()
        .readTree(run(arguments).out())
        .valueStream()
        .map(row -> row.path(name).asString())
        .toList();
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, new ScriptedEffectHandler(), arguments);
  }
}
