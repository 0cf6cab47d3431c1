package dev.lanekeeper.producer.journal;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.send.PendingMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A ledger of four records, and the journal of its sending. */
final class JournalFixture {
  static final String RECORDS =
      "create,A,t1,,1,EUR,,,\ncreate,B,t1,,1,EUR,,,\nadd,A,t2,,1,EUR,,,\nadd,A,t3,,1,EUR,,,\n";

  private final Path ledger;
  private final Path checkpoint;
  private final Path receipts;

  JournalFixture(Path folder) throws IOException {
    ledger = LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + RECORDS);
    checkpoint = folder.resolve("l.checkpoint");
    receipts = folder.resolve("receipts.jsonl");
  }

  Path ledger() {
    return ledger;
  }

  Path checkpoint() {
    return checkpoint;
  }

  Path receipts() {
    return receipts;
  }

  SendJournal open() {
    return open(LedgerFiles.check(ledger));
  }

  SendJournal open(CheckResult check) {
    return open(check, settings(check), "topic", Optional.of(receipts));
  }

  SendJournal open(CheckResult check, SendSettings settings) {
    return open(check, settings, "topic", Optional.of(receipts));
  }

  SendJournal open(String topic, Optional<Path> receiptsFile) {
    CheckResult check = LedgerFiles.check(ledger);
    return open(check, settings(check), topic, receiptsFile);
  }

  private SendJournal open(
      CheckResult check, SendSettings settings, String topic, Optional<Path> receiptsFile) {
    return SendJournal.open(
        Optional.of(checkpoint),
        receiptsFile,
        "e:1",
        topic,
        check.files(),
        settings,
        System::nanoTime);
  }

  private static SendSettings settings(CheckResult check) {
    return SendSettings.of(check.files(), false, "stop");
  }

  /** Records the broker's confirmation of one record. */
  void confirm(SendJournal journal, int number) {
    EventMessage message = LedgerFiles.messages(ledger).get(number);
    journal.add(
        new PendingMessage(number, Position.ofLine(ledger, number + 2), message),
        new Receipt.Stored("m" + number, 7, 100 + number));
  }
}
