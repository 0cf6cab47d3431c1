package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code history} and {@code find} as evidence: in order, and complete unless they say so. */
@ParameterizedClass
@EachDatabase
class HistoryCommandTest {
  private static final List<String> ONE_TO_FORTY =
      IntStream.rangeClosed(1, 40).mapToObj(id -> "/test/A#" + id).toList();

  @AutoClose private final ProcessingFixture fixture;

  HistoryCommandTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @Test
  void messagesOfASharedTransactionAreInOrder() {
    applyTogether(40);

    assertThat(ids(history(), "applied")).isEqualTo(ONE_TO_FORTY);
    assertThat(ids(history(), "received")).isEqualTo(ONE_TO_FORTY);
    assertThat(ids(history("--limit=3"), "applied")).isEqualTo(ONE_TO_FORTY.subList(37, 40));
    assertThat(found("--limit=40")).isEqualTo(ONE_TO_FORTY.reversed());
    assertThat(found("--limit=3")).isEqualTo(ONE_TO_FORTY.reversed().subList(0, 3));
  }

  /** A transaction on PostgreSQL has the time of its start, before it waits for the lock. */
  @Test
  void orderOfTheCommitsOverrulesTheirTimes() {
    List.of("1", "2", "3").forEach(id -> fixture.process(unsequenced("A", id)));
    fixture.execute(
        "update inbox set settled_at = settled_at - interval '1' minute where event_id = '2'");

    assertThat(ids(history(), "applied")).isEqualTo(ONE_TO_FORTY.subList(0, 3));
    assertThat(found("--limit=3")).isEqualTo(ONE_TO_FORTY.subList(0, 3).reversed());
  }

  @Test
  void duplicateFollowsItsOriginalInASharedTransaction() {
    fixture.setMessagesPerTransaction(2);
    assertThat(fixture.processTogether(List.of(sequenced("A", 1), sequenced("A", 1))))
        .isInstanceOf(Outcome.WithDuplicates.class);

    assertThat(events()).containsExactly("received", "applied", "duplicate");
  }

  @Test
  void periodHasNoDefaultLimit() {
    applyTogether(510);

    assertThat(json(history())).hasSize(1000);
    CommandRun period = history("--since=1h");
    assertThat(period.exitCode()).as(period.err()).isZero();
    assertThat(json(period)).hasSize(1020);
    assertThat(history("--since=1h", "--limit=5").exitCode()).isEqualTo(65);
  }

  @Test
  void adjoiningPeriodsHaveEachEventOnce() {
    List.of("1", "2", "3").forEach(id -> fixture.process(unsequenced("A", id)));
    for (int id = 1; id <= 3; id++) {
      fixture.execute(
          "update inbox set settled_at = settled_at - interval '%d' hour where event_id = '%d'"
              .formatted(4 - id, id));
    }
    String second = json(history()).get(1).path("at").asString();

    assertThat(ids(history("--until=" + second), "applied")).containsExactly("/test/A#1");
    assertThat(ids(history("--since=" + second), "applied"))
        .containsExactly("/test/A#2", "/test/A#3");
    assertThat(ids(history("--since=30m", "--until=" + second), "applied")).isEmpty();
    assertThat(history("--since=" + second, "--until=" + second).exitCode()).isEqualTo(64);
    assertThat(history("--until=2999-01-01T00:00Z").exitCode()).isEqualTo(65);
  }

  @Test
  void deferredMessageWasReceived() {
    fixture.process(unsequenced("A", "1"));
    DeferredRows.add(fixture, unsequenced("A", "2"));

    assertThat(ids(history(), "received")).containsExactlyInAnyOrder("/test/A#1", "/test/A#2");
  }

  @Test
  void exportHasBodiesAndResults() {
    fixture.handlerDoes((message, _) -> Optional.of("booked " + message.dedupKey().id()));
    fixture.process(sequenced("A", 1, "{\"amount\":1}"));
    fixture.process(sequenced("A", 2, "{\"amount\":2}"));

    CommandRun export = history("--bodies");

    assertThat(export.exitCode()).as(export.err()).isZero();
    assertThat(json(export).findValuesAsString("body"))
        .containsExactly("{\"amount\":1}", "{\"amount\":2}");
    assertThat(json(export).findValuesAsString("result")).containsExactly("booked 1", "booked 2");
    assertThat(history().out()).doesNotContain("amount", "booked");
    assertThat(run("history", "A", "--bodies").exitCode()).isEqualTo(64);
  }

  @Test
  void exportFailsIfABodyIsNotStored() {
    fixture.setInboxBody(InboxBody.HASH);
    fixture.process(sequenced("A", 1));

    CommandRun export = history("--bodies");

    assertThat(export.exitCode()).isEqualTo(65);
    assertThat(export.err()).contains("no body is stored for 1 message");
  }

  @Test
  void droppedRowsOfTheHistoryAreReported() {
    fixture.process(sequenced("A", 1));
    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> {
          for (int i = 0; i < 500; i++) {
            handle.execute(
                "insert into group_history (consumer_group, topic, message_group, event, why,"
                    + " attempts, error, times, first_at, last_at) values ('tests', 'test', 'A',"
                    + " 'failed', '', 1, '', 1, current_timestamp - interval '1' hour,"
                    + " current_timestamp - interval '1' hour)");
          }
        });

    assertThat(history("--since=2h").err()).contains("keeps only its newest 500");
    assertThat(history("--since=30m").exitCode()).isZero();
  }

  @Test
  void replaysKeepTheDeadLetterAndTheirAuthors() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    run("groups", "skip-head", "A", "--reason=broken");

    replay(
        "too early",
        (_, _) -> {
          throw new IllegalStateException("still broken");
        });
    replay("wrong table", (_, handle) -> Optional.of("" + handle.execute("delete from missing")));
    replay("fixed", (_, _) -> Optional.empty());

    assertThat(events())
        .containsSubsequence("dead-lettered", "replay-failed", "replay-failed", "replay", "applied")
        .containsOnlyOnce("dead-lettered", "replay");
    assertThat(
            fixture.query(
                "select concat(action, ': ', reason) from operator_action"
                    + " where action like 'replay%' and author <> '' order by number"))
        .containsExactly("replay-failed: too early", "replay-failed: wrong table", "replay: fixed");
  }

  @Test
  void refusedMessageIsDeadLetteredOnceBeforeAndAfterItsReplay() {
    fixture.process(Messages.last("A", 1));
    fixture.process(sequenced("A", 2));
    assertThat(events()).containsOnlyOnce("dead-lettered").doesNotContain("rejected");

    replay("wanted", (_, _) -> Optional.empty());

    assertThat(events()).containsOnlyOnce("dead-lettered", "replay").doesNotContain("rejected");
  }

  private void replay(String reason, MessageHandler handler) {
    CommandRun.of(fixture, handler, "dead-letters", "replay", "A/1", "--reason=" + reason);
  }

  private void applyTogether(int count) {
    fixture.setMessagesPerTransaction(count);
    List<RawMessage> messages =
        IntStream.rangeClosed(1, count)
            .mapToObj(id -> Messages.sentTo("a/0", id, unsequenced("A", Integer.toString(id))))
            .toList();
    assertThat(fixture.applyTogether(messages)).isTrue();
  }

  private List<String> events() {
    return json(history()).findValuesAsString("event");
  }

  private List<String> found(String limit) {
    return json(run("find", "A", limit, "--output=json")).findValuesAsString("id");
  }

  private static List<String> ids(CommandRun history, String event) {
    return json(history)
        .valueStream()
        .filter(entry -> entry.path("event").asString().equals(event))
        .map(entry -> entry.path("id").asString())
        .toList();
  }

  private static JsonNode json(CommandRun run) {
    assertThat(run.out()).as(run.err()).startsWith("[");
    return JsonMapper.shared().readTree(run.out());
  }

  private CommandRun history(String... options) {
    return run(
        Stream.concat(Stream.of("history", "A", "--output=json"), Stream.of(options))
            .toArray(String[]::new));
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
  }
}
