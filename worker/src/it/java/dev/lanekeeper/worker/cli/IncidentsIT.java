package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Resolves incidents by running the exact commands of the runbooks. */
class IncidentsIT {
  private static final Map<String, String> VALUES = Map.of("MESSAGE_GROUP", "A");

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AfterEach
  void close() {
    fixture.close();
  }

  @Incident("a-group-is-parked")
  @Test
  void runbookRedrivesAParkedGroup() throws IOException {
    park("A");
    fixture.process(sequenced("A", 2));
    assertThat(groups("parked")).isPositive();
    Runbook runbook = Runbook.of("a-group-is-parked");
    assertThat(follow(runbook, "groups list")).contains("A", "attempts");
    assertThat(follow(runbook, "groups explain")).contains("groups redrive");
    assertThat(follow(runbook, "groups show")).contains("parked");
    assertThat(follow(runbook, "history")).contains("attempt");

    fixture.handlerSucceeds();
    follow(runbook, "groups redrive MESSAGE_GROUP");
    assertThat(follow(runbook, "groups show"))
        .containsPattern("state +open")
        .containsPattern("held +0");
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Incident("many-groups-are-parked-at-once")
  @Test
  void runbookRedrivesAllGroupsParkedForOneReason() throws IOException {
    List<String> names = List.of("A", "B", "C", "D", "E");
    names.forEach(this::park);
    Runbook runbook = Runbook.of("many-groups-are-parked-at-once");
    assertThat(follow(runbook, "groups list --by-error").lines()).hasSize(2);

    fixture.handlerSucceeds();
    Map<String, String> values = Map.of("TEXT", "the handler is broken");
    List<String> redrives =
        runbook.commands().stream().filter(it -> it.startsWith("groups redrive")).toList();
    assertThat(redrives).hasSize(2);
    for (String redrive : redrives) {
      run(Runbook.words(redrive, values));
    }
    assertThat(groups("parked")).isZero();
    assertThat(names).allSatisfy(name -> assertThat(fixture.effects(name)).containsExactly("1"));
  }

  @Incident("a-group-is-paused-for-long")
  @Test
  void runbookResumesAPausedGroup() throws IOException {
    fixture.process(sequenced("A", 1));
    run("groups", "pause", "A", "--reason", "wrong prices", "--author", "ada");
    fixture.process(sequenced("A", 2));
    assertThat(groups("paused")).isPositive();
    Runbook runbook = Runbook.of("a-group-is-paused-for-long");
    assertThat(follow(runbook, "groups show")).contains("ada", "wrong prices");
    follow(runbook, "groups resume");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Incident("a-message-waits-for-its-predecessor")
  @Test
  void runbookSkipsAMissingMessage() throws IOException {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    Runbook runbook = Runbook.of("a-message-waits-for-its-predecessor");
    assertThat(follow(runbook, "groups list")).contains("gap");
    follow(runbook, "groups skip-head");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("2");
  }

  @Incident("a-group-is-full")
  @Test
  void runbookUnblocksAFullGroup() throws IOException {
    park("A");
    for (int sequence = 2; sequence <= ProcessingFixture.MAX_HELD; sequence++) {
      fixture.process(sequenced("A", sequence));
    }
    int next = ProcessingFixture.MAX_HELD + 1;
    assertThat(fixture.process(sequenced("A", next))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(Runbook.of("a-group-is-full").text()).contains("(#a-group-is-parked)");
    fixture.handlerSucceeds();
    follow(Runbook.of("a-group-is-parked"), "groups redrive MESSAGE_GROUP");
    assertThat(fixture.process(sequenced("A", next))).isInstanceOf(Outcome.Applied.class);
  }

  @Incident("new-dead-letters")
  @Test
  void runbookReplaysADeadLetter() throws IOException {
    park("A");
    run("groups", "skip-head", "A", "--reason", "test");
    fixture.handlerSucceeds();
    Runbook runbook = Runbook.of("new-dead-letters");
    String letter = follow(runbook, "dead-letters list").lines().skip(1).findFirst().orElseThrow();
    run("dead-letters", "replay", letter.split(" ")[0], "--reason", "test");
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(follow(runbook, "dead-letters list").lines()).hasSize(1);
  }

  @Incident("a-conflict")
  @Test
  void runbookResolvesASequenceConflict() throws IOException {
    park("A");
    fixture.process(sequenced("A", 1, "{\"corrected\":true}"));
    fixture.handlerSucceeds();
    Runbook runbook = Runbook.of("a-conflict");
    assertThat(follow(runbook, "groups show")).contains("conflict");
    follow(runbook, "groups accept-head");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(groups("parked")).isZero();
  }

  @Incident("the-dedup-key-is-not-unique")
  @Test
  void runbookBooksEachEventOnceAfterTheOrdersNumberWasTheKey() throws IOException {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("create table sale (amount decimal(19, 2))"));
    fixture.handlerDoes((message, handle) -> {
      handle.execute("insert into sale (amount) values (?)", message.json().decimal("/amount"));
      return Optional.empty();
    });
    fixture.uses(RecordedStream.rules("--dedup-key key"));
    for (int amount : List.of(1, 10, 100)) {
      for (String order : List.of("A", "B", "C")) {
        String body = "{\"eventId\":\"" + order + amount + "\",\"amount\":" + amount + "}";
        sendWithOrderAsKey(order, "step-" + amount, body.getBytes(UTF_8));
      }
    }
    Runbook runbook = Runbook.of("the-dedup-key-is-not-unique");
    assertThat(follow(runbook, "groups explain"))
        .contains("The earlier message was applied", "--dedup-key", "The dedup key is not unique")
        .doesNotContain("Neither", "accept-head");

    follow(runbook, "groups skip-head");
    fixture.uses(RecordedStream.rules("--dedup-key json:/eventId"));
    for (String line : follow(runbook, "dead-letters export").lines().toList()) {
      JsonNode letter = JsonTrees.STANDARD.read(line);
      sendWithOrderAsKey(
          letter.path("message_group").asString(),
          letter.path("tag").asString(),
          Base64.getDecoder().decode(letter.path("body_base64").asString()));
      run(runbook.command("dead-letters discard", Map.of("NAME", letter.path("name").asString())));
    }

    assertThat(fixture.query("select sum(amount) from sale")).containsExactly("333.00");
    assertThat(fixture.effects("B")).containsExactly("B", "B10", "B100");
    assertThat(follow(runbook, "dead-letters export")).isEmpty();
  }

  @Incident("messages-were-reordered")
  @Test
  void runbookSkipsOrRedrivesReorderedMessages() throws IOException {
    fixture.process(Messages.sentTo("b/0", 3, Messages.unsequenced("A", "3")));
    fixture.process(Messages.sentTo("a/0", 1, Messages.unsequenced("A", "1")));
    fixture.process(Messages.sentTo("a/0", 2, Messages.unsequenced("A", "2")));
    Runbook runbook = Runbook.of("messages-were-reordered");
    assertThat(follow(runbook, "history")).contains("reordered", "queue a/0");
    assertThat(run("groups", "explain", "A")).contains("is out of order");

    follow(runbook, "groups skip-head");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("3");
    follow(runbook, "groups redrive");

    assertThat(fixture.effects("A")).containsExactly("3", "2");
  }

  @Test
  void runbookReleasesAllReorderedGroupsWithOneCommand() throws IOException {
    for (String group : List.of("B", "A")) {
      for (String sent : List.of("b3", "a1", "b5", "a4")) {
        fixture.process(
            Messages.sentTo(
                sent.substring(0, 1),
                Long.parseLong(sent.substring(1)),
                Messages.unsequenced(group, group + sent)));
      }
    }

    follow(Runbook.of("messages-were-reordered"), "groups redrive --all-parked");

    assertThat(fixture.query("select event_id from effect_log order by number"))
        .containsExactly("Bb3", "Ab3", "Ba1", "Ba4", "Bb5", "Aa1", "Aa4", "Ab5");
  }

  private void sendWithOrderAsKey(String order, String tag, byte[] body) {
    fixture.process(
        new RawMessage(
            "test",
            order,
            tag,
            order,
            Map.of(),
            body,
            UUID.randomUUID().toString(),
            1,
            Instant.now()));
  }

  private void park(String group) {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced(group, 1));
  }

  /** Returns the value of the gauge that the runbooks refer to. */
  private double groups(String state) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    TestEvents.consumer(registry)
        .counted(
            new GroupQueries(fixture.database().reading(), ProcessingFixture.CONSUMER_GROUP)
                .counts());
    return registry.get("lanekeeper.groups").tag("state", state).gauge().value();
  }

  private String follow(Runbook runbook, String command) {
    return run(runbook.command(command, VALUES));
  }

  private String run(String... words) {
    CommandRun run =
        CommandRun.of(
            fixture,
            (message, handle) -> {
              handle.execute(
                  "insert into effect_log (message_group, event_id) values (?, ?)",
                  message.messageGroup(),
                  message.dedupKey().id());
              return Optional.empty();
            },
            words);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    return run.out();
  }
}
