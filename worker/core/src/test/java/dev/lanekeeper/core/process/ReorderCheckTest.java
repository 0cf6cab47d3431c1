package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnReordered;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * A delivery is written as its queue and its time of sending: {@code a1} was sent before {@code
 * b2}.
 */
class ReorderCheckTest {
  @ParameterizedTest
  @EachDatabase
  void everyLateMessageIsAppliedAndReportedOnce(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.APPLY)) {
      deliver(fixture, "b4", "a2", "a3", "a2", "a6", "b5");

      assertThat(fixture.effects("A")).containsExactly("b4", "a2", "a3", "a6", "b5");
      assertReported(fixture, "a2", "a3", "b5");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void orderedQueueChangesSkewWithinAQueueAndSequencedMessagesAreNotReported(
      DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.PARK)) {
      deliver(fixture, "a2", "a1", "b3", "c3", "a1");
      fixture.process(Messages.sentTo("a", 9, Messages.sequenced("B", 1)));
      fixture.process(Messages.sentTo("b", 8, Messages.sequenced("B", 2)));

      assertThat(fixture.runs()).isEqualTo(6);
      assertReported(fixture);
    }
  }

  @ParameterizedTest
  @EachDatabase
  void parkedGroupAppliesItsLateMessagesWithOneRedrive(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.PARK)) {
      deliver(fixture, "a1", "b4", "a2", "b5", "a3");
      assertThat(fixture.effects("A")).containsExactly("a1", "b4");
      assertThat(fixture.changes()).containsExactly("open -> parked: reordered");
      assertReported(fixture, "a2");

      fixture.redrive("A");

      assertThat(fixture.effects("A")).containsExactly("a1", "b4", "a2", "a3", "b5");
      assertReported(fixture, "a2", "a3");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void redriveMergesQueuesByTheTimeOfSendingAndKeepsTheOrderOfEach(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.PARK)) {
      deliver(fixture, "b3", "a1", "b9", "b4", "a5", "c2");

      fixture.redrive("A");

      assertThat(fixture.effects("A")).containsExactly("b3", "a1", "c2", "a5", "b9", "b4");
      assertReported(fixture, "a1", "c2");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void redeliveriesFromAnEarlierQueueParkNothing(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.PARK)) {
      deliver(fixture, "a1", "a2", "b3", "a1");
      fixture.processTogether(List.of(message("a2"), message("b3")));
      deliver(fixture, "b4");

      assertThat(fixture.effects("A")).containsExactly("a1", "a2", "b3", "b4");
      assertReported(fixture);
    }
  }

  @ParameterizedTest
  @EachDatabase
  void redriveForAnotherReasonStopsAtALateMessage(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.PARK)) {
      deliver(fixture, "b2");
      fixture.handlerFails();
      deliver(fixture, "b3", "a1");
      fixture.handlerSucceeds();

      fixture.redrive("A");

      assertThat(fixture.effects("A")).containsExactly("b2", "b3");
      assertThat(fixture.query("select reason from message_group")).containsExactly("reordered");
      assertReported(fixture, "a1");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void deferredMessagesKeepTheirOrigin(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.APPLY)) {
      DeferredMessages deferred = new DeferredMessages();
      List<DeferredMessage> messages =
          Stream.of("b2", "a1")
              .map(ReorderCheckTest::message)
              .map(raw ->
                  new DeferredMessage(raw, raw.messageIdDedupKey(), Duration.ZERO, Duration.ZERO))
              .toList();
      Jdbi jdbi = fixture.database().jdbi();
      jdbi.useTransaction(
          handle -> deferred.add(handle, ProcessingFixture.CONSUMER_GROUP, messages));

      for (DeferredMessages.Row row :
          jdbi.withHandle(handle -> deferred.first(handle, ProcessingFixture.key("A"), 2, 1000))) {
        fixture.process(row.message().raw(), TestDelivery.of(row.copy()));
      }

      assertThat(fixture.effects("A")).containsExactly("b2", "a1");
      assertReported(fixture, "a1");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void sharedTransactionRefusesALateMessage(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.APPLY)) {
      Outcome.Split split =
          (Outcome.Split)
              fixture.processTogether(List.of(message("a1"), message("b3"), message("a2")));

      assertThat(split.next()).map(it -> it.maxBatch() == 1).containsExactly(false, false, true);
    }
  }

  @ParameterizedTest
  @EachDatabase
  void messageThatANumberedOneHasOvertakenIsReported(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product, OnReordered.APPLY)) {
      fixture.process(numbered(1, 10));
      deliver(fixture, "a5");
      fixture.process(numbered(2, 20));
      deliver(fixture, "a15");
      assertThat(fixture.applyTogether(List.of(numbered(3, 30), numbered(4, 40)))).isTrue();
      deliver(fixture, "a35", "b36");

      assertReported(fixture, "a5", "a15", "a35");
    }
  }

  private static RawMessage numbered(long sequence, long millis) {
    return Messages.sentTo("b", millis, Messages.sequenced("A", sequence));
  }

  private static ProcessingFixture fixture(DatabaseProduct product, OnReordered policy) {
    ProcessingFixture fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.uses(policy);
    return fixture;
  }

  private static void deliver(ProcessingFixture fixture, String... ids) {
    Stream.of(ids).forEach(id -> fixture.processWithRetries(message(id)));
  }

  private static RawMessage message(String id) {
    return Messages.sentTo(
        id.substring(0, 1), Long.parseLong(id.substring(1)), Messages.unsequenced("A", id));
  }

  private static void assertReported(ProcessingFixture fixture, String... ids) {
    assertThat(fixture.reordered()).containsExactly(ids);
    assertThat(
            fixture.query(
                "select event_id from group_history where event = 'reordered' order by number"))
        .containsExactly(ids);
  }
}
