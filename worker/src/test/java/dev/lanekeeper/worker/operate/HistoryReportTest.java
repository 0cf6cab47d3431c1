package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.Messages.inTopic;
import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.TestParts;
import dev.lanekeeper.testing.TestRequests;
import dev.lanekeeper.worker.store.Period;
import dev.lanekeeper.worker.store.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests the history of a message group, on every database. */
@ParameterizedClass
@EachDatabase
class HistoryReportTest {
  private static final int MAX_ENTRIES = 1000;

  private final ProcessingFixture fixture;
  private final HistoryReport report;

  HistoryReportTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    report = new HistoryReport(fixture.database().reading());
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void timeOfReceiptIsNotDelayedByASlowAttempt() {
    AtomicReference<Duration> sinceDelivery = new AtomicReference<>(Duration.ZERO);
    fixture.handlerDoes((_, _) -> {
      sinceDelivery.set(Duration.ofHours(1));
      throw new RejectedMessageException("refused after an hour");
    });

    fixture.process(sequenced("A", 1), TestDelivery.withAge(sinceDelivery::get));

    assertThat(
            fixture.query(
                "select event_id from held_message where received_at < held_at - interval '59' minute"))
        .containsExactly("1");
  }

  @Test
  void historyIsCompleteAfterARedrive() throws Exception {
    fixture.process(sequenced("A", 1));
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 2));
    fixture.process(sequenced("A", 3));
    fixture.handlerSucceeds();
    TestRequests.redrive(fixture, "A", new Operator("ada", "repaired"));

    assertThat(fixture.query("select event_id from held_message")).isEmpty();
    assertThat(history("A"))
        .contains("received 1", "received 2", "received 3")
        .filteredOn(event -> !event.startsWith("received"))
        .containsExactly(
            "applied 1",
            "failed 2 x2: the handler is broken",
            "parked 2 (attempts): the handler is broken",
            "held 3 (behind)",
            "redrive by ada: repaired",
            "applied 2",
            "applied 3");
  }

  @Test
  void messagesThatAreAppliedAtOnceLeaveNoRow() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));

    assertThat(rows()).isZero();
    assertThat(history("A")).containsExactly("received 1", "applied 1", "received 2", "applied 2");
  }

  @Test
  void floodOfDuplicatesTakesOneRow() {
    RawMessage message = sequenced("A", 1);
    fixture.process(message);
    for (int delivery = 2; delivery < 20; delivery++) {
      assertThat(fixture.process(redelivered(message, delivery)))
          .isInstanceOf(Outcome.Duplicate.class);
    }

    assertThat(rows()).isEqualTo(1);
    assertThat(history("A"))
        .containsExactly("received 1", "applied 1", "duplicate 1 x18 (delivered again)");
  }

  @Test
  void groupKeepsItsNewestRowsOnly() {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> {
          for (int i = 0; i < 600; i++) {
            handle.execute(
                "insert into group_history (consumer_group, topic, message_group, event, why,"
                    + " attempts, error, times, first_at, last_at) values (?, 'test', 'A',"
                    + " 'failed', '', 1, '', 1, current_timestamp, current_timestamp)",
                CONSUMER_GROUP);
          }
        });
    fixture.process(sequenced("A", 2));

    assertThat(rows()).isEqualTo(500);
    assertThat(history("A")).last().isEqualTo("held 2 (early)");
  }

  @Test
  void conflictIsOneEventWithBothSides() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 1, "{\"other\":1}"));

    assertThat(history("A"))
        .hasSize(4)
        .last()
        .asString()
        .startsWith("conflict 1 (conflict): another message was settled under the same dedup key");
  }

  @Test
  void gapThatStaysOpenIsNamed() {
    fixture.process(sequenced("A", 3));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();

    assertThat(history("A")).last().isEqualTo("parked 1 (gap)");
  }

  @Test
  void crashIsAFailedAttempt() {
    fixture.handlerFails();
    RawMessage message = sequenced("A", 1);
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "insert into attempt (consumer_group, source, event_id, started, started_by,"
                    + " last_started_at) values (?, '/test/A', '1', 1, 'dead', timestamp"
                    + " '2020-01-01 00:00:00')",
                CONSUMER_GROUP));
    fixture.processWithRetries(redelivered(message, 2));

    assertThat(history("A"))
        .startsWith("received 1")
        .element(1)
        .asString()
        .startsWith("failed 1: attempt 1 did not end");
  }

  @Test
  void onlyTheNewestEventsAreShownWhenThereAreMany() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));

    HistoryReport.History history = report.of(CONSUMER_GROUP, Optional.empty(), "A", Period.ALL, 1);

    assertThat(history.isCut()).isTrue();
    assertThat(history.entries()).extracting(HistoryReportTest::text).containsExactly("applied 2");
  }

  @Test
  void topicIsRequiredOnlyIfTheGroupNameIsAmbiguous() {
    fixture.process(inTopic("one", sequenced("A", 1)));
    assertThat(
            report.of(CONSUMER_GROUP, Optional.empty(), "A", Period.ALL, MAX_ENTRIES).key().topic())
        .isEqualTo("one");

    fixture.process(inTopic("two", sequenced("A", 1)));
    assertThatThrownBy(
            () -> report.of(CONSUMER_GROUP, Optional.empty(), "A", Period.ALL, MAX_ENTRIES))
        .isInstanceOf(NotPossibleException.class)
        .hasMessage("several topics have a group A; choose one with --topic one or two");
    assertThatThrownBy(
            () -> report.of(CONSUMER_GROUP, Optional.of("three"), "A", Period.ALL, MAX_ENTRIES))
        .hasMessageContaining("there is a group of this name with --topic one or two");
    assertThatThrownBy(
            () -> report.of(CONSUMER_GROUP, Optional.empty(), "B", Period.ALL, MAX_ENTRIES))
        .hasMessage("group B was never seen by consumer group " + CONSUMER_GROUP);
  }

  @Test
  void groupsWithTheMostRepeatsAreListedFirst() {
    for (String group : List.of("A", "B", "C", "D")) {
      fixture.process(sequenced(group, 1));
    }
    fixture.process(sequenced("B", 1));
    fixture.process(sequenced("B", 1));
    fixture.process(sequenced("C", 1, "{\"other\":1}"));
    fixture.process(sequenced("D", 1));
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "update group_history set last_at = last_at - interval '2' day"
                    + " where message_group = 'D'"));

    List<Timeline.Repeats> repeats =
        report.repeats(CONSUMER_GROUP, Duration.ofDays(1), MAX_ENTRIES);
    assertThat(repeats)
        .extracting(it -> it.key().name() + " " + it.duplicates() + " " + it.conflicts())
        .containsExactly("B 2 0", "C 0 1");
    assertThat(report.repeats(CONSUMER_GROUP, Duration.ofDays(3), 1)).hasSize(1);
  }

  @Test
  void oldHistoryIsPurgedUnlessItExplainsAHeldMessage() {
    Purge purge =
        new Purge(
            fixture.database().jdbi(),
            CONSUMER_GROUP,
            "this",
            new Retention(
                Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), Optional.empty()),
            TestParts.SERIAL,
            System::nanoTime);
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("B", 2));
    purge.next();
    assertThat(rows()).isEqualTo(2);

    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "update group_history set first_at = first_at - interval '8' day,"
                    + " last_at = last_at - interval '8' day"));
    assertThat(purge.next().moreMayFollow()).isTrue();
    assertThat(fixture.query("select message_group from group_history")).containsExactly("B");
  }

  private int rows() {
    return Integer.parseInt(fixture.query("select count(*) from group_history").get(0));
  }

  private List<String> history(String group) {
    return report
        .of(CONSUMER_GROUP, Optional.empty(), group, Period.ALL, MAX_ENTRIES)
        .entries()
        .stream()
        .map(HistoryReportTest::text)
        .toList();
  }

  private static String text(Timeline.Entry entry) {
    return entry.event()
        + (entry.sequence().isPresent() ? " " + entry.sequence().getAsLong() : "")
        + (entry.times() > 1 ? " x" + entry.times() : "")
        + (entry.why().isEmpty() ? "" : " (" + entry.why() + ")")
        + (entry.author().isEmpty() ? "" : " by " + entry.author())
        + (entry.detail().isEmpty() ? "" : ": " + entry.detail().lines().findFirst().orElse(""));
  }
}
