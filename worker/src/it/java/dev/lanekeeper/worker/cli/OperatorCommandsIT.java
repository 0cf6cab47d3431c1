package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.output.ShellWord;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.consumer.WorkerRules;
import dev.lanekeeper.core.consumer.WorkerSettings;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.operate.CommandHints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the output and exit codes of the operator commands. */
class OperatorCommandsIT {
  @TempDir Path folder = Path.of("");

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final RepairedHandler handler = new RepairedHandler();

  /** Groups A, B and C are parked, each with one message behind the head. */
  @BeforeEach
  void park() {
    fixture.handlerFails();
    for (String group : List.of("A", "B", "C")) {
      fixture.processWithRetries(sequenced(group, 1));
      fixture.process(sequenced(group, 2));
    }
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void listShowsBlockedGroups() {
    CommandRun table = run("groups", "list");
    assertThat(table.out().lines().findFirst().orElse(""))
        .contains("group", "topic", "state", "reason", "last_sequence", "held", "since", "by");
    assertThat(table.out()).contains("parked").contains("attempts");
    JsonNode json = JsonMapper.shared().readTree(run("groups", "list", "--output", "json").out());
    assertThat(json.size()).isEqualTo(3);
    assertThat(json.get(0).path("group").asString()).isEqualTo("A");
    assertThat(run("groups", "list", "--state", "paused").out().lines()).hasSize(1);
  }

  /** A database from before migration 18 has the names of handlers only in its workers' rows. */
  @Test
  void redriveWithADifferentHandlerIsRefusedForOldDataToo() {
    addStoppedWorker("http");
    fixture.database().jdbi().useHandle(handle -> handle.execute("delete from consumer_handler"));

    assertThat(run("groups", "redrive", "A", "--handler", "ledger").exitCode()).isEqualTo(78);
  }

  /**
   * Otherwise the ledger handler would apply messages that the workers send to an HTTP endpoint.
   */
  @Test
  void redriveWithADifferentHandlerThanTheWorkersIsRefused() {
    addStoppedWorker("http");

    CommandRun forgotten = run("groups", "redrive", "A");
    assertThat(forgotten.exitCode()).isEqualTo(78);
    assertThat(forgotten.err()).contains("with --handler http", "--http-url");
    assertThat(run("groups", "redrive", "A", "--handler", "ledger").exitCode()).isEqualTo(78);
    assertThat(run("groups", "redrive", "A", "--handler", "ledger", "--force").exitCode()).isZero();

    addStoppedWorker("ledger", "http");
    assertThat(run("groups", "redrive", "B").exitCode()).isZero();
  }

  private void addStoppedWorker(String... handlers) {
    WorkerRow.Identity worker =
        new WorkerRow.Identity(
            ProcessingFixture.CONSUMER_GROUP, "test", "host", 1, "1", "simple", List.of(handlers));
    Jdbi jdbi = fixture.database().jdbi();
    new WorkerSettings(jdbi, worker.consumerGroup())
        .record(worker.handlers(), OnUnknownEffect.AUTO);
    jdbi.useTransaction(handle -> {
      new WorkerRows().insert(handle, "w", worker, WorkerState.RECEIVING);
      new WorkerRows().stop(handle, worker.consumerGroup(), "w");
    });
  }

  @Test
  void earlierContentOfAConflictIsShownOrReportedAsMissing() {
    fixture.handlerSucceeds();
    fixture.process(sequenced("kept", 1, "{\"first\":1}"));
    fixture.process(sequenced("kept", 1, "{\"other\":1}"));
    fixture.setInboxBody(InboxBody.HASH);
    fixture.process(sequenced("hashed", 1, "{\"first\":1}"));
    fixture.process(sequenced("hashed", 1, "{\"other\":1}"));

    assertThat(run("groups", "show", "kept").out())
        .contains("content of the earlier message: {\"first\":1}");
    assertThat(run("groups", "show", "hashed").out())
        .contains("content of the earlier message: not stored (--inbox-body hash); its hash is ");
    JsonNode json =
        JsonMapper.shared().readTree(run("groups", "show", "hashed", "--output", "json").out());
    assertThat(json.path("earlier_content").isNull()).isTrue();
    assertThat(json.path("earlier_fingerprint").asString()).hasSize(64);
  }

  @Test
  void historySupportsTextAndJsonOutput() {
    assertThat(run("history", "A").out())
        .contains("time (UTC)")
        .containsPattern(
            "20\\d\\d-\\d\\d-\\d\\d [0-9:.]+  parked +1 .*attempts, attempt 3, the handler");
    JsonNode json = JsonMapper.shared().readTree(run("history", "A", "--output", "json").out());
    assertThat(json.get(0).path("at").asString()).endsWith("Z");
    assertThat(json.findValuesAsString("event")).contains("received", "failed", "parked", "held");
    assertThat(run("history", "A", "--limit", "1").err()).contains("only the newest 1 events");
    assertThat(run("history", "--repeats", "--since", "1h").out().lines()).hasSize(4);
  }

  @Test
  void historyReportsInvalidArguments() {
    assertThat(run("history").err()).contains("name a message group, or use --repeats");
    assertThat(run("history", "A", "--repeats").exitCode()).isEqualTo(64);
    assertThat(run("history", "A", "--limit", "0").err()).contains("--limit has to be 1 or more");
    CommandRun unknown = run("history", "nobody");
    assertThat(unknown.exitCode()).isEqualTo(65);
    assertThat(unknown.err()).contains("group nobody of topic test was never seen");
  }

  @Test
  void showSupportsTextAndJsonOutput() {
    assertThat(run("groups", "show", "A").out())
        .contains("state          parked", "held           2", "The handler failed", "broken");
    JsonNode json =
        JsonMapper.shared().readTree(run("groups", "show", "A", "--output", "json").out());
    assertThat(json.path("messages").size()).isEqualTo(2);
    assertThat(json.path("messages").get(0).path("why").asString()).isEqualTo("attempts");
    assertThat(json.path("explanation").asString()).contains("groups redrive ");
    CommandRun unknown = run("groups", "show", "nobody");
    assertThat(unknown.exitCode()).isEqualTo(65);
    assertThat(unknown.err())
        .isEqualTo(
            "reading "
                + fixture.url()
                + "\nerror: group nobody of topic test was never seen by consumer group tests\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#1001", "a b", "it's", "-5", "--all-parked", "$HOME", "tab\tend"})
  void shownCommandsWorkWhenTheyArePasted(String group) throws IOException {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced(group, 1));

    CommandRun explained =
        CommandRun.pasted(
            handler,
            new CommandHints("java -jar worker.jar", "--db " + fixture.url())
                .group("groups explain", ProcessingFixture.key(group))
                .toString());
    List<String> commands = explained.shownCommands();
    assertThat(commands).hasSize(1);
    CommandRun redriven = CommandRun.pasted(handler, commands.get(0));

    assertThat(redriven.exitCode()).as(redriven.err()).isZero();
    assertThat(handler.applied).containsExactly(group + "1");
  }

  /** With --help a command is parsed and not run. */
  @Test
  void everySuggestedCommandParses() throws IOException {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("the amount is negative");
    });
    fixture.process(sequenced("rejected", 1));
    fixture.handlerSucceeds();
    fixture.process(sequenced("conflict", 2));
    fixture.process(sequenced("conflict", 2, "{\"other\":true}"));
    fixture.process(last("ended", 1));
    fixture.process(sequenced("gap", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    run("groups", "pause", "paused", "--reason", "test");

    List<String> names = List.of("rejected", "conflict", "ended", "gap", "paused");
    for (String name : names) {
      List<String> commands = run("groups", "explain", name).shownCommands();
      assertThat(commands).as(name).isNotEmpty();
      for (String command : commands) {
        CommandRun help = CommandRun.pasted(handler, command.replace(" --db", " --help --db"));
        assertThat(help.err()).as(command).isEmpty();
      }
    }
    assertThat(run("groups", "explain", "rejected").out())
        .contains("can never succeed as it is: the amount is negative.");
  }

  @Test
  void settingsFileIsNamedAsItWasGiven() throws IOException {
    Path config = folder.resolve("my worker.properties");
    Files.writeString(config, "db=" + fixture.url() + "\ngroup=tests\ntopic=test\n");
    CommandRun explained =
        CommandRun.pasted(
            handler,
            "java -jar worker.jar groups explain A --config " + ShellWord.of(config.toString()));
    assertThat(explained.shownCommands())
        .containsExactly(
            "java -jar worker.jar groups redrive --config '"
                + config
                + "' --group tests --topic test A");
    assertThat(CommandRun.pasted(handler, explained.shownCommands().get(0)).exitCode()).isZero();
  }

  @Test
  void readingNeverCreatesADatabaseAndNamesTheOneThatIsMissing() throws IOException {
    Path missing = folder.resolve("typo");
    for (String command : List.of("groups list", "dead-letters list", "effects list", "orders")) {
      CommandRun run =
          CommandRun.pasted(
              handler, "java -jar worker.jar " + command + " --db jdbc:h2:file:" + missing);
      assertThat(run.exitCode()).as(command).isEqualTo(78);
      assertThat(run.err())
          .isEqualTo(
              "error: there is no database "
                  + missing
                  + ".mv.db; name the one that the worker uses with --db URL\n");
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void onlyCommandsThatReadTakeTheOnlyConsumerGroup() {
    assertThat(CommandRun.onDatabase(fixture, "status").out()).startsWith("consumer group tests ");
    assertThat(CommandRun.onDatabase(fixture, "groups", "explain", "A").out())
        .contains("--group tests");
    CommandRun.onDatabase(fixture, "pause", "--reason=test");
    assertThat(fixture.query("select consumer_group from consumer_pause"))
        .containsExactly("ledger-worker");
    assertThat(CommandRun.onDatabase(fixture, "status").out())
        .startsWith("consumer group ledger-worker ");
  }

  @Test
  void emptyConsumerGroupCausesAHintOnStderr() throws IOException {
    CommandRun list =
        CommandRun.pasted(
            handler,
            "java -jar worker.jar groups list --group ledger-worker --output json --db "
                + fixture.url());
    assertThat(list.out().strip()).isEqualTo("[]");
    assertThat(list.err())
        .isEqualTo(
            "reading "
                + fixture.url()
                + "\nno groups for ledger-worker; parked groups exist for: tests\n");
    CommandRun elsewhere =
        CommandRun.pasted(
            handler,
            "java -jar worker.jar groups explain A --group tests --topic typo --db "
                + fixture.url());
    assertThat(elsewhere.err()).contains("there is a group of this name with --topic test");
  }

  @Test
  void listShowsWhatAWaitingGroupWaitsFor() {
    fixture.process(sequenced("W", 5));
    JsonNode json =
        JsonMapper.shared()
            .readTree(run("groups", "list", "--state", "waiting", "--output", "json").out());
    assertThat(json.get(0).path("missing").asInt()).isEqualTo(1);
    assertThat(run("groups", "show", "W").out()).contains("sequences 1, 2, 3 and 4");
  }

  @Test
  void replacedOriginalIsHistoryAndNotADeadLetter() throws IOException {
    Path body = Files.writeString(folder.resolve("corrected.json"), "{}");
    run("groups", "replace-head", "A", "--body", body.toString(), "--reason", "typo");
    assertThat(run("groups", "explain", "A").out())
        .contains("has a corrected payload")
        .doesNotContain("broken");

    assertThat(run("dead-letters", "list").out().lines()).hasSize(1);
    assertThat(run("dead-letters", "export").out()).isEmpty();
    assertThat(run("groups", "show", "A").out()).contains("history");
    assertThat(run("dead-letters", "show", "A/3").out()).contains("{\"group\":\"A\",\"n\":1}");
    assertThat(run("dead-letters", "replay", "A/3", "--reason", "try"))
        .extracting(CommandRun::exitCode, CommandRun::out)
        .containsExactly(65, "A/3: not applied: a corrected message took its place\n");
  }

  @Test
  void correctedPayloadThatIsInvalidJsonCausesAWarning() throws IOException {
    Path body = Files.writeString(folder.resolve("corrected.json"), "{\"amount\": 5");
    CommandRun broken =
        run("groups", "replace-head", "A", "--body", body.toString(), "--reason", "typo");
    assertThat(broken.exitCode()).isZero();
    assertThat(broken.err()).contains("corrected.json is not valid JSON (line 1, column ");

    Files.writeString(body, "{\"amount\": 5}");
    assertThat(
            run("groups", "replace-head", "A", "--body", body.toString(), "--reason", "typo").err())
        .isEmpty();
  }

  /** The second copy is a resend, which came while the group was parked. */
  @Test
  void plainMessagesAreAppliedOnceByTheRedriveThatIsShown() throws IOException {
    fixture.process(plain("order-7", "copy-1"));
    fixture.process(plain("order-7", "copy-2"));
    fixture.process(plain("order-8", "copy-3"));

    CommandRun explained = run("groups", "explain", "P");
    assertThat(explained.out()).contains("Restart the workers with --dedup-key key");
    String redrive = explained.shownCommands().get(0);
    assertThat(redrive).doesNotContain("--dedup-key");
    WorkerRules.record(
        fixture.database().jdbi(),
        ProcessingFixture.CONSUMER_GROUP,
        ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, "key"),
        Spelling.COMMAND_LINE);
    CommandRun redriven = CommandRun.pasted(handler, redrive);

    assertThat(redriven.exitCode()).as(redriven.out() + redriven.err()).isZero();
    assertThat(handler.applied).containsExactly("Porder-7", "Porder-8");
    assertThat(fixture.query("select event_id from inbox order by settlement"))
        .containsExactly("order-7", "order-8");
    assertThat(fixture.query("select event_id from held_message where message_group = 'P'"))
        .isEmpty();
  }

  private static RawMessage plain(String key, String messageId) {
    return new RawMessage(
        "test",
        "P",
        "received",
        key,
        Map.of(),
        key.getBytes(UTF_8),
        messageId,
        1,
        Instant.parse("2026-11-30T00:00:00Z"));
  }

  @Test
  void dryRunChangesNothing() {
    CommandRun dryRun = redrive("--all-parked", "--dry-run");
    assertThat(dryRun.exitCode()).isZero();
    assertThat(dryRun.out().lines()).hasSize(4);
    assertThat(handler.applied).isEmpty();
  }

  @Test
  void redriveOfAllParkedOpensThem() {
    assertThat(redrive("--all-parked", "--reason-is", "conflict").out().lines()).hasSize(1);
    assertThat(redrive("--all-parked", "--reason-is", "attempts", "--rate", "1000").exitCode())
        .isZero();
    assertThat(handler.applied).containsExactly("A1", "A2", "B1", "B2", "C1", "C2");
    assertThat(run("groups", "list").out().lines()).hasSize(1);
  }

  @Test
  void groupsWithTheSameErrorAreListedAndChangedTogether() {
    CommandRun causes = run("groups", "list", "--by-error", "--output", "json");
    JsonNode cause = JsonMapper.shared().readTree(causes.out()).get(0);
    assertThat(cause.path("groups").asInt()).isEqualTo(3);
    assertThat(cause.path("example").asString()).isEqualTo("A");
    String error = cause.path("error").asString();
    assertThat(run("groups", "list", "--by-error").out()).contains(error);

    CommandRun dryRun =
        run("groups", "skip-head", "--error-like", error, "--dry-run", "--reason", "test");
    assertThat(dryRun.out().lines()).hasSize(4).element(1).asString().isEqualTo("A      selected");
    assertThat(run("dead-letters", "list").out().lines()).hasSize(1);
    assertThat(redrive("--all-parked", "--error-like", "of another kind").out().lines()).hasSize(1);
    handler.broken = "A1";
    assertThat(redrive("--all-parked", "--error-like", error).exitCode()).isEqualTo(65);

    CommandRun paused = run("groups", "pause", "--error-like", "still", "--reason", "test");
    assertThat(paused.out()).contains("A      paused");
    assertThat(run("groups", "resume", "A").exitCode()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"skip-head", "pause", "redrive"})
  void groupAndErrorFilterAreMutuallyExclusive(String command) {
    CommandRun both = run("groups", command, "A", "--error-like", "x", "--reason", "test");
    assertThat(both.exitCode()).isEqualTo(64);
    assertThat(both.err()).contains("--error-like").contains("GROUP");
    assertThat(run("groups", command, "A", "--dry-run", "--reason", "test").exitCode())
        .isEqualTo(command.equals("redrive") ? 0 : 64);
    assertThat(run("groups", command, "--reason", "test").exitCode()).isEqualTo(64);
  }

  @Test
  void canaryThatStopsKeepsTheOthersParked() {
    handler.broken = "A2";
    CommandRun stopped = redrive("--all-parked", "--canary", "1");
    assertThat(stopped.exitCode()).isEqualTo(65);
    assertThat(stopped.out()).contains("still broken").contains("a canary stopped");
    assertThat(handler.applied).containsExactly("A1");

    handler.broken = "";
    assertThat(redrive("--all-parked", "--canary", "1").exitCode()).isZero();
    assertThat(handler.applied).containsExactly("A1", "B1", "B2", "C1", "C2", "A2");
  }

  @Test
  void redriveInTheWrongTopicNamesTheRightOne() {
    CommandRun run =
        CommandRun.onDatabase(
            fixture, "groups", "redrive", "A", "--group=tests", "--topic=ledger", "--reason=fixed");

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.err()).contains("of topic ledger is not parked", "with --topic test");
  }

  @Test
  void groupThatIsNotParkedIsNotRedriven() {
    redrive("A");
    assertThat(redrive("A"))
        .isEqualTo(new CommandRun(65, "", "error: group A of topic test is not parked\n"));
    assertThat(redrive("A", "--all-parked").exitCode()).isEqualTo(64);
  }

  @Test
  void revertedHeadIsRedrivenWithItsOriginalBody() throws Exception {
    Path body = Files.writeString(folder.resolve("corrected.json"), "{\"corrected\":true}");
    run("groups", "replace-head", "A", "--body", body.toString(), "--reason", "typo");

    assertThat(run("groups", "revert-head", "A", "--reason", "wrong file").exitCode()).isZero();
    assertThat(run("groups", "revert-head", "A", "--reason", "again").exitCode()).isEqualTo(65);
    redrive("A");
    assertThat(handler.bodies).first().isEqualTo("{\"group\":\"A\",\"n\":1}");
  }

  @Test
  void headIsReplacedFromAFile() throws Exception {
    Path body = Files.writeString(folder.resolve("corrected.json"), "{\"corrected\":true}");
    CommandRun replaced =
        run("groups", "replace-head", "A", "--body", body.toString(), "--reason", "typo");
    assertThat(replaced.exitCode()).as(replaced.err()).isZero();
    redrive("A");
    assertThat(handler.bodies).contains("{\"corrected\":true}");
  }

  @Test
  void headsAreReplacedFromACorrectedLedger() throws Exception {
    String record = "{\"op\":\"delete\",\"order_id\":\"A\",\"seq\":1}";
    String ledger = Files.writeString(folder.resolve("corrected.jsonl"), record).toString();
    String[] command = {"groups", "replace-heads", "--from", ledger, "--reason", "typo"};
    List<String> dryRun = new ArrayList<>(List.of(command));
    dryRun.add("--dry-run");
    assertThat(run(dryRun.toArray(String[]::new)).out())
        .contains("checked", "{\"group\":\"A\",\"n\":1}", "\"op\":\"delete\"");
    assertThat(run("groups", "show", "A").out())
        .contains("head           {\"group\":\"A\",\"n\":1}");

    CommandRun replaced = run(command);
    assertThat(replaced.exitCode()).as(replaced.err()).isZero();
    assertThat(run("groups", "show", "A", "--output", "json").out())
        .contains("\"body\":\"{\\\"op\\\":\\\"delete\\\"");
    CommandRun redriven = CommandRun.pasted(handler, replaced.shownCommands().get(0));
    assertThat(redriven.exitCode()).as(redriven.err()).isZero();
    assertThat(handler.applied).containsExactly("A1", "A2");
  }

  @Test
  void deadLettersAreListedShownExportedAndReplayed() {
    assertThat(run("groups", "skip-head", "A", "--reason", "of no use").out())
        .contains("is a dead letter now");
    assertThat(run("dead-letters", "list").out()).contains("A/1").contains("attempts");
    assertThat(run("dead-letters", "show", "A/1").out()).contains("\"group\":\"A\"");
    JsonNode exported = JsonMapper.shared().readTree(run("dead-letters", "export").out());
    assertThat(exported.path("message_group").asString()).isEqualTo("A");
    assertThat(exported.path("body_base64").binaryValue()).isEqualTo(sequenced("A", 1).body());

    handler.broken = "A1";
    assertThat(run("dead-letters", "replay", "A/1", "--reason", "try"))
        .extracting(CommandRun::exitCode, CommandRun::out)
        .containsExactly(65, "A/1: failed: still broken\n");
    handler.broken = "";
    assertThat(run("dead-letters", "replay", "A/1", "--reason", "mended"))
        .extracting(CommandRun::exitCode, CommandRun::out)
        .containsExactly(0, "A/1: applied\n");
    assertThat(run("dead-letters", "list").out().lines()).hasSize(1);
    assertThat(run("groups", "show", "A").out()).contains("replay").contains("mended");
  }

  @Test
  void deadLetterIsShownWithoutTerminalControls() {
    fixture.processWithRetries(sequenced("D", 1, "{\r\n\t\"note\":\"\u009b2J\"}"));
    run("groups", "skip-head", "D", "--reason", "of no use");

    assertThat(run("dead-letters", "show", "D/1").out()).contains("{\r\n\t\"note\":\"\\u009b2J\"}");
  }

  @Test
  void namedGroupIsRedrivenOnlyIfItsReasonMatches() {
    CommandRun refused = redrive("A", "--reason-is", "gap");

    assertThat(refused.exitCode()).isEqualTo(64);
    assertThat(refused.err()).contains("parked for the reason attempts");
    assertThat(handler.applied).isEmpty();
    assertThat(redrive("A", "--reason-is", "attempts").exitCode()).isZero();
  }

  @Test
  void explanationOfAPausedGroupHasTheReasonOfThePause() {
    run("groups", "skip-head", "A", "--reason", "of no use");
    run("groups", "pause", "A", "--reason", "wrong prices");
    run("dead-letters", "discard", "A/1", "--reason", "from a test");

    assertThat(run("groups", "explain", "A").out()).contains("because: wrong prices");
  }

  @Test
  void discardedDeadLetterIsClosedAndStaysVisible() {
    run("groups", "skip-head", "A", "--reason", "of no use");
    assertThat(run("dead-letters", "discard", "A/1").exitCode()).isEqualTo(64);
    assertThat(run("dead-letters", "discard", "A/1", "--reason", "from a test"))
        .isEqualTo(new CommandRun(0, "A/1 is discarded\n", ""));

    assertThat(run("dead-letters", "list").out().lines()).hasSize(1);
    assertThat(run("dead-letters", "show", "A/1").out())
        .contains("\"discarded\"", "\"from a test\"", "{\"group\":\"A\",\"n\":1}");
    assertThat(run("groups", "show", "A").out()).contains("discarded").contains("from a test");
    assertThat(run("dead-letters", "replay", "A/1", "--reason", "try").out())
        .contains("not applied: ")
        .contains(" discarded it");
    CommandRun again = run("dead-letters", "discard", "A/1", "--reason", "again");
    assertThat(again.exitCode()).isEqualTo(65);
    assertThat(again.err()).contains("A/1 is not a dead letter, or not any more");
    assertThat(run("dead-letters", "discard", "B/1", "--reason", "held").exitCode()).isEqualTo(65);

    run("groups", "skip-head", "B", "--reason", "of no use");
    CommandRun json = run("dead-letters", "discard", "B/1", "--reason", "too", "--output", "json");
    assertThat(JsonMapper.shared().readTree(json.out()).path(0).path("result").asString())
        .isEqualTo("discarded");
  }

  @Test
  void changeNeedsAReason() {
    CommandRun run = run("groups", "pause", "A");
    assertThat(run.exitCode()).isEqualTo(64);
    assertThat(run.err()).contains("--reason");
  }

  private CommandRun redrive(String... arguments) {
    List<String> all = new ArrayList<>(List.of("groups", "redrive"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--reason", "mended"));
    return run(all.toArray(String[]::new));
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, handler, arguments);
  }

  /** Records the messages it applies, and fails for the message named in {@code broken}. */
  private static final class RepairedHandler implements MessageHandler {
    private final List<String> applied = new ArrayList<>();
    private final List<String> bodies = new ArrayList<>();
    private String broken = "";

    @Override
    public Optional<String> handle(Message message, Handle handle) {
      String name = message.messageGroup() + message.dedupKey().id();
      if (name.equals(broken)) {
        throw new IllegalStateException("still broken");
      }
      applied.add(name);
      bodies.add(new String(message.body(), UTF_8));
      return Optional.empty();
    }
  }
}
