package dev.lanekeeper.producer.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writing checkpoints and receipts, and resuming from them. */
class SendJournalTest {
  private final JournalFixture fixture;
  private final Path ledger;
  private final Path checkpoint;
  private final Path receipts;

  SendJournalTest(@TempDir Path folder) throws IOException {
    fixture = new JournalFixture(folder);
    ledger = fixture.ledger();
    checkpoint = fixture.checkpoint();
    receipts = fixture.receipts();
  }

  @Test
  void checkpointAndReceiptsAreForTheirOwnerOnly() throws IOException {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 0);
    }

    assertThat(List.of(fixture.checkpoint(), fixture.receipts()))
        .allSatisfy(file ->
            assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------")));
  }

  @Test
  void nextRunKnowsRecordsConfirmedInAnyOrder() {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 0);
      fixture.confirm(journal, 3);
    }

    try (SendJournal journal = fixture.open()) {
      assertThat(known(journal)).containsExactly(0L, 3L);
      fixture.confirm(journal, 1);
    }
    try (SendJournal journal = fixture.open()) {
      assertThat(known(journal)).containsExactly(0L, 1L, 3L);
    }
  }

  @Test
  void processThatWasKilledLeavesAllItWroteAndAtMostHalfALine() throws IOException {
    SendJournal killed = fixture.open(); // Never closed nor synced.
    fixture.confirm(killed, 0);
    fixture.confirm(killed, 1);
    Files.writeString(checkpoint, "{\"from\":2,\"to\":2", StandardOpenOption.APPEND);
    Files.writeString(receipts, "{\"fingerpri", StandardOpenOption.APPEND);

    try (SendJournal journal = fixture.open()) {
      assertThat(known(journal)).containsExactly(0L, 1L);
      fixture.confirm(journal, 2);
    }

    assertThat(Files.readAllLines(receipts))
        .extracting(line -> Receipt.read(line.getBytes(UTF_8)))
        .extracting(receipt -> receipt.messageGroup() + " " + receipt.sequence())
        .containsExactly("A 1", "B 1", "A 2");
  }

  @Test
  void resumedRunRefusesReceiptsThatLackEarlierRecords() throws IOException {
    try (SendJournal journal = fixture.open("topic", Optional.empty())) {
      fixture.confirm(journal, 0);
      fixture.confirm(journal, 1);
    }

    assertReceiptsRefused(0);
    assertThat(receipts).doesNotExist();
    Files.writeString(receipts, "{one}\n{half of the secon");
    assertReceiptsRefused(1);
    try (SendJournal journal = fixture.open("topic", Optional.empty())) {
      assertThat(known(journal)).containsExactly(0L, 1L);
    }
  }

  private void assertReceiptsRefused(int before) {
    assertThatThrownBy(fixture::open)
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(ExitCode.of(failure.category()).code()).isEqualTo(64))
        .hasMessageStartingWith(
            "--receipts " + receipts + ": the file has " + before + " receipts, and 2")
        .hasMessageContaining("or delete the checkpoint to send everything again, with receipts");
  }

  @Test
  void receiptHasTheMessagesIdentityFingerprintAndPosition() throws IOException {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 2);
    }

    assertThat(Files.readString(receipts))
        .matches(
            "\\{\"endpoints\":\"e:1\",\"fingerprint\":\"[0-9a-f]{64}\",\"group\":\"A\",\"id\":\"2\",\"message_id\":\"m2\","
                + "\"offset\":102,\"queue\":7,\"sequence\":2,\"source\":\"/ledger/orders/A\",\"topic\":\"topic\"}\n");
  }

  @Test
  void changedLedgerIsRefused() throws IOException {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 0);
    }
    Files.writeString(ledger, LedgerFiles.HEADER + JournalFixture.RECORDS.replace("t3", "t4"));

    assertThatThrownBy(fixture::open)
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(ExitCode.of(failure.category()).code()).isEqualTo(65))
        .hasMessageContaining("l.csv has changed since")
        .hasMessageContaining("restore the earlier files, or delete the checkpoint");
  }

  @Test
  void otherTopicIsRefused() {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 0);
    }

    assertThatThrownBy(() -> fixture.open("other", Optional.empty()))
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(ExitCode.of(failure.category()).code()).isEqualTo(78))
        .hasMessageContaining("this checkpoint is for topic 'topic' at e:1");
  }

  @Test
  void checkpointOfAnOlderVersionIsRefusedWithAdvice() throws IOException {
    Files.writeString(checkpoint, "{\"endpoints\":\"e:1\",\"files\":[],\"version\":1}\n");

    assertThatThrownBy(fixture::open)
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(ExitCode.of(failure.category()).code()).isEqualTo(65))
        .hasMessageContaining("the checkpoint has version 1, and this program reads version 2")
        .hasMessageContaining("delete the checkpoint to send everything again");
    assertThat(checkpoint).exists();
  }

  @Test
  void unrelatedFileAtTheCheckpointPathIsRefusedAndKept() throws IOException {
    Files.writeString(checkpoint, "mine\n");

    assertThatThrownBy(fixture::open).hasMessageContaining(": not a checkpoint; delete it");
    assertThat(Files.readString(checkpoint)).isEqualTo("mine\n");
  }

  @Test
  void checkpointIsDeletedWhenAllOrNoRecordsAreConfirmed() {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 0);
      journal.complete();
    }
    assertThat(checkpoint).doesNotExist();

    fixture.open().close();
    assertThat(checkpoint).doesNotExist();
  }

  private static List<Long> known(SendJournal journal) {
    return LongStream.range(0, 4).filter(journal::contains).boxed().toList();
  }
}
