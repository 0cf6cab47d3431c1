package dev.lanekeeper.producer.split;

import static dev.lanekeeper.producer.split.SplitFixture.ADD;
import static dev.lanekeeper.producer.split.SplitFixture.CREATE;
import static dev.lanekeeper.producer.split.SplitFixture.THREE;
import static dev.lanekeeper.producer.split.SplitFixture.batch;
import static dev.lanekeeper.producer.split.SplitFixture.cloudEvent;
import static dev.lanekeeper.producer.split.SplitFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageLimits;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.producer.message.BatchMessage;
import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.testing.RecordingSender;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.client.java.exception.NotFoundException;
import org.apache.rocketmq.client.java.exception.PayloadTooLargeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Splitting ledger messages, also during a broker outage. */
@Timeout(60)
class LedgerSplitterTest {
  private final Path folder;
  private final SplitFixture fixture;
  private final RecordingSender sender;

  LedgerSplitterTest(@TempDir Path folder) {
    this.folder = folder;
    fixture = new SplitFixture(folder);
    sender = fixture.sender();
  }

  @Test
  void operationsAreSentOneAfterTheOtherEachInItsOrdersGroup() throws Exception {
    assertThat(fixture.split(json(THREE))).isEqualTo(new SplitOutcome.Confirmed(3, 2));

    assertThat(sender.names()).containsExactly("A 1", "B 1", "A 2");
    assertThat(fixture.files()).isEmpty();
  }

  @Test
  void sameLedgerMessageGivesTheSameMessagesAgain() throws Exception {
    fixture.split(json(THREE));
    fixture.split(json(THREE));

    assertThat(sender.sent().subList(3, 6))
        .extracting(EventMessage::dedupKey)
        .isEqualTo(sender.sent().subList(0, 3).stream().map(EventMessage::dedupKey).toList());
    assertThat(sender.sent().get(5).body()).isEqualTo(sender.sent().get(2).body());
  }

  @Test
  void operationIsTheMessageThatReplaySends() throws Exception {
    fixture.split(json(THREE));

    Path file = LedgerFiles.write(folder, "l.json", THREE);
    List<EventMessage> replayed = LedgerFiles.messages(file);
    assertThat(sender.sent())
        .extracting(EventMessage::properties)
        .isEqualTo(replayed.stream().map(EventMessage::properties).toList());
  }

  @Test
  void otherFormatsAreReportedByTheContentType() throws Exception {
    assertThat(fixture.split(batch("application/x-ndjson", CREATE + "\n" + ADD + "\n")))
        .isEqualTo(new SplitOutcome.Confirmed(2, 1));
    assertThat(
            fixture.split(
                batch(
                    "text/csv; charset=utf-8",
                    LedgerFiles.HEADER + "create,C,t1,1,1,EUR,,,\nadd,C,t2,2,1,EUR,,,true\n")))
        .isEqualTo(new SplitOutcome.Confirmed(2, 1));
    assertThat(fixture.split(batch("application/cloudevents-batch+json", "[" + cloudEvent() + "]")))
        .isEqualTo(new SplitOutcome.Confirmed(1, 1));
    assertThat(sender.names()).containsExactly("A 1", "A 2", "C 1", "C 2", "A 1");
  }

  @Test
  void ledgerMessageIsParsedLikeAFile() throws Exception {
    assertThat(
            fixture.split(
                batch(
                    "text/csv",
                    "Op;Order ID;txn_id;seq;amount;currency\nCreate;A;t1;1;1.00; eur \n")))
        .isEqualTo(new SplitOutcome.Confirmed(1, 1));
  }

  @Test
  void refusalAfterAnOutageReportsEarlierConfirmations() throws Exception {
    sender.confirms(1);
    sender.fails(5);
    sender.fails(1, new PayloadTooLargeException(41301, "r", "big"));

    assertThat(fixture.split(json(THREE)))
        .isInstanceOfSatisfying(
            SplitOutcome.Failed.class,
            givenUp -> {
              assertThat(givenUp.result().sent()).isZero();
              assertThat(givenUp.result().hasConfirmed()).isTrue();
            });
  }

  @Test
  void brokerThatIsDownIsWaitedForAndNothingConfirmedIsSentAgain() throws Exception {
    sender.confirms(1);
    for (int i = 0; i < 7; i++) {
      sender.fails(1);
      sender.fails(1, new NotFoundException(40402, "r", "no topic route info"));
    }

    assertThat(fixture.split(json(THREE))).isEqualTo(new SplitOutcome.Confirmed(3, 2));
    assertThat(sender.names().stream().distinct()).containsExactly("A 1", "B 1", "A 2");
    assertThat(sender.names()).containsOnlyOnce("A 1", "A 2");
  }

  @Test
  void operationThatTheBrokerRefusesEndsTheSplit() throws Exception {
    sender.fails(1, new PayloadTooLargeException(41301, "r", "big"));

    assertThat(fixture.split(json(THREE)))
        .isInstanceOfSatisfying(
            SplitOutcome.Failed.class,
            givenUp ->
                assertThat(givenUp.result().failure().orElseThrow().orderId()).isEqualTo("A"));
    assertThat(sender.sent()).hasSize(1);
  }

  @Test
  void stopRequestTakesEffectBetweenOperations() throws Exception {
    sender.beforeEach(fixture.stop()::stop);

    assertThat(fixture.split(json(THREE))).isEqualTo(new SplitOutcome.Stopped(1));
    assertThat(sender.sent()).hasSize(1);
  }

  @Test
  void stopRequestEndsTheWaitForAnUnavailableBroker() throws Exception {
    sender.beforeEach(fixture.stop()::stop);
    sender.fails(1);

    assertThat(fixture.split(json(THREE))).isEqualTo(new SplitOutcome.Stopped(0));
  }

  @Test
  void batchedLedgerMessageIsSplitIntoItsOriginalRecords() throws Exception {
    Path file =
        LedgerFiles.write(
            folder, "l.csv", LedgerFiles.HEADER + "create,A,t1,,1,EUR,,,\nadd,A,t2,,1,EUR,,,\n");
    BatchMessage batch = new BatchMessage("Ledger 1", 2, MessageLimits.MAX_BODY_BYTES);
    List<EventMessage> expected = new ArrayList<>();
    CheckedRecords.forEach(
        LedgerFiles.check(file).files(),
        (_, record, sequence) -> {
          expected.add(RecordMessages.of(record, sequence));
          return batch.add(LedgerRecord.of(record), sequence);
        });
    EventMessage message = batch.message(1);

    assertThat(message.messageGroup()).isEqualTo("Ledger 1");
    assertThat(message.key()).isEqualTo("Ledger%201:1");
    fixture.split(json(new String(message.body(), UTF_8)));
    assertThat(sender.sent())
        .extracting(EventMessage::dedupKey)
        .isEqualTo(expected.stream().map(EventMessage::dedupKey).toList());
  }
}
