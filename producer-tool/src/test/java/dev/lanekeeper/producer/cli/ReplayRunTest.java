package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every replay reports its progress, including a failed one. */
@Timeout(60)
class ReplayRunTest {
  @TempDir private Path folder = Path.of("");
  private Path ledger = Path.of("");
  private Path checkpoint = Path.of("");
  private StopSignal stop = new StopSignal();

  @BeforeEach
  void writeLedger() throws IOException {
    ledger = LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + records());
    checkpoint = folder.resolve("l.checkpoint");
  }

  private static String records() {
    StringBuilder records = new StringBuilder();
    for (int i = 1; i <= 9; i++) {
      records.append("add,A,t%d,,1,EUR,,,\n".formatted(i));
    }
    return records.toString();
  }

  @Test
  void signalStopsTheRunAfterInFlightMessagesWithASummary() {
    ReplayEnd end = run(after(4, stop::stop));

    assertThat(end.code()).isEqualTo(75);
    assertThat(end.error()).startsWith("stopped by a signal after 4 confirmed records");
    assertThat(end.summary())
        .contains("\"complete\":false", "\"sent\":4", "\"not_sent\":5")
        .contains("{\"order_id\":\"A\",\"last_confirmed_seq\":4,\"unconfirmed\":5}");
    assertThat(checkpoint).exists();

    ReplayEnd next = goOn();
    assertThat(next.code()).isZero();
    assertThat(next.summary()).contains("\"sent\":5,\"sent_before\":4");
    assertThat(checkpoint).doesNotExist();
  }

  /** Runs the replay again without a stop signal. */
  private ReplayEnd goOn() {
    stop = new StopSignal();
    return run(new RecordingSender());
  }

  @Test
  void signalAfterTheLastRecordChangesNothing() {
    assertThat(run(after(9, stop::stop)).code()).isZero();
  }

  /** Linux has a file that is always full. */
  @Test
  void fullDiskStopsTheRunWithASummary() {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.exists(full));

    ReplayEnd end = run(LedgerFiles.check(ledger), Optional.of(full), new RecordingSender());

    assertThat(end.code()).isEqualTo(75);
    assertThat(end.error())
        .startsWith("stopped after 1 confirmed record: /dev/full: cannot be written");
    assertThat(end.summary()).contains("\"complete\":false", "\"sent\":1", "\"not_sent\":8");
  }

  @Test
  void changedFileStopsTheRunWithASummary() {
    CheckResult check = LedgerFiles.check(ledger);
    grow();

    ReplayEnd end = run(check, Optional.empty(), new RecordingSender());

    assertThat(end.code()).isEqualTo(75);
    assertThat(end.error()).contains("l.csv: changed after it was checked");
    assertThat(end.summary()).contains("\"complete\":false", "\"sent\":0", "\"not_sent\":9");
    assertThat(checkpoint).doesNotExist();
  }

  /** A record appended after the check is not sent, even though it is valid. */
  @Test
  void growingFileStopsTheRunAfterTheCheckedRecords() throws IOException {
    long length = Files.size(ledger);

    ReplayEnd end = run(after(1, this::grow));

    assertThat(end.code()).isEqualTo(75);
    assertThat(end.error())
        .startsWith("stopped after 9 confirmed records: ")
        .contains(
            "l.csv: changed after it was checked; run the command again when the file is"
                + " complete");
    assertThat(end.summary())
        .contains("\"complete\":false", "\"records\":9", "\"sent\":9", "\"not_sent\":0");
    assertThat(checkpoint).exists();

    assertThatThrownBy(() -> goOn()).hasMessageContaining("has changed since");
    assertThat(checkpoint).exists();
    try (FileChannel file = FileChannel.open(ledger, StandardOpenOption.WRITE)) {
      file.truncate(length);
    }
    assertThat(goOn().summary()).contains("\"complete\":true", "\"sent_before\":9");
  }

  @Test
  void skippedOrdersAreNamedAndTheRunIsPartial() throws IOException {
    ledger =
        LedgerFiles.write(
            folder,
            "s.csv",
            LedgerFiles.HEADER
                + "add,A,t1,1,1,EUR,,,\nadd,A,t2,2,oops,EUR,,,\nadd,A,t3,3,1,EUR,,,\n"
                + "add,B,t1,1,1,EUR,,,\nadd,C,t1,1,,EUR,,,\n");

    ReplayEnd end = run(rest(), Optional.empty(), new RecordingSender());

    assertThat(end.code()).isEqualTo(75);
    assertThat(end.error()).startsWith("3 of 5 records left out, in 2 orders; correct");
    assertThat(end.summary())
        .contains("\"complete\":false,\"outcome\":\"partly_sent\",\"records\":5,\"orders\":3")
        .contains("\"sent\":2", "\"not_sent\":0,\"left_out\":3")
        .contains(
            "[{\"order_id\":\"A\",\"last_confirmed_seq\":1,\"unconfirmed\":2,\"left_out_from_seq\":2},"
                + "{\"order_id\":\"C\",\"last_confirmed_seq\":null,\"unconfirmed\":1,"
                + "\"left_out_from_seq\":1}]");
    assertThat(checkpoint).doesNotExist();
  }

  @Test
  void skippingAllOrdersSendsNothingAndIsBadInput() throws IOException {
    ledger = LedgerFiles.write(folder, "s.csv", LedgerFiles.HEADER + "add,A,t1,1,,EUR,,,\n");

    ReplayEnd end = run(rest(), Optional.empty(), new RecordingSender());

    assertThat(end.code()).isEqualTo(65);
    assertThat(end.summary()).contains("\"complete\":false", "\"sent\":0", "\"left_out\":1");
  }

  private CheckResult rest() {
    CheckResult check = LedgerFiles.check(ledger);
    return check.without(check.skippedOrders().orElseThrow());
  }

  @Test
  void nextFileIsNotSentAfterOneThatHasGrown() throws IOException {
    Path next = LedgerFiles.write(folder, "m.csv", LedgerFiles.HEADER + "add,B,t,,1,EUR,,,\n");

    ReplayEnd end = run(LedgerFiles.check(ledger, next), Optional.empty(), after(9, this::grow));

    assertThat(end.summary())
        .contains("\"sent\":9", "\"not_sent\":1")
        .contains("{\"order_id\":\"B\",\"last_confirmed_seq\":null,\"unconfirmed\":1}");
  }

  /** Size and modification time stay the same, so only the checksums reveal the change. */
  @Test
  void recordsOverwrittenDuringTheRunAreNotSent() throws IOException {
    String record = "add,A,t1,,1,EUR,,padding to have some blocks,\n";
    ledger = LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + record.repeat(10_000));
    FileTime modified = Files.getLastModifiedTime(ledger);

    ReplayEnd end =
        run(
            after(
                1,
                () ->
                    overwriteTheEnd("add,A,t1,,9,EUR,,padding to have some blocks,\n", modified)));

    assertThat(end.code()).isEqualTo(75);
    assertThat(end.error()).contains("l.csv: changed after it was checked");
    assertThat(end.summary()).contains("\"complete\":false").doesNotContain("\"sent\":10000");
    assertThat(checkpoint).exists();
  }

  private void overwriteTheEnd(String with, FileTime modified) {
    try (FileChannel file = FileChannel.open(ledger, StandardOpenOption.WRITE)) {
      ByteBuffer bytes = ByteBuffer.wrap(with.getBytes(StandardCharsets.UTF_8));
      file.write(bytes, file.size() - bytes.remaining());
      Files.setLastModifiedTime(ledger, modified);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void grow() {
    try {
      Files.writeString(ledger, "add,A,t10,,1,EUR,,,\n", StandardOpenOption.APPEND);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static RecordingSender after(int messages, Runnable action) {
    return new RecordingSender().after(messages, action);
  }

  private ReplayEnd run(RecordingSender sender) {
    return run(LedgerFiles.check(ledger), Optional.empty(), sender);
  }

  private ReplayEnd run(CheckResult check, Optional<Path> receipts, RecordingSender sender) {
    return ReplayEnd.of(check, checkpoint, receipts, stop, sender);
  }
}
