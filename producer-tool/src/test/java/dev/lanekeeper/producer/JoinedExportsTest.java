package dev.lanekeeper.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.cli.ToolRun;
import dev.lanekeeper.producer.send.Confirmations;
import dev.lanekeeper.producer.send.LedgerSender;
import dev.lanekeeper.producer.send.PendingMessage;
import dev.lanekeeper.producer.send.Progress;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports that were joined, sorted otherwise, or cut by day. */
class JoinedExportsTest {
  private static final String STOCK = "--group-field=warehouse --id-field=move --type=stock";
  private static final String ACCOUNT = "--group-field=account --id-field=txn --type=booking";

  @TempDir private Path folder = Path.of("");

  @Test
  void headerAmongRecordsIsSkippedAndCounted() {
    Path file = LedgerFiles.ofCase("exports/joined-ledger.csv");

    assertThat(LedgerFiles.messages(file))
        .extracting(EventMessage::tag, EventMessage::sequence)
        .containsExactly(tuple("create", 1L), tuple("add", 2L), tuple("add", 3L));
    assertThat(LedgerFiles.check(file).notes())
        .containsExactly(file + ": line 4: the header again, skipped");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--sequence-field=n", "--no-sequence"})
  void headerAmongGenericRecordsIsSkippedInEveryMode(String sequence) {
    String name =
        sequence.contains("field") ? "exports/joined-moves.csv" : "exports/joined-moves-no-seq.csv";

    assertThat(validate(name, STOCK + " " + sequence).out())
        .startsWith("4 records of 2 groups, no problem")
        .contains("line 4: the header again, skipped");
  }

  /** Earlier versions sent a header in generic data as a record, and their checkpoints count it. */
  @Test
  void headerAmongRecordsKeepsItsNumberInCheckpoints() {
    CheckResult check = LedgerFiles.check(LedgerFiles.ofCase("exports/joined-ledger.csv"));
    List<Long> asked = new ArrayList<>();
    Confirmations confirmed =
        new Confirmations() {
          @Override
          public boolean contains(long number) {
            return asked.add(number);
          }

          @Override
          public void add(PendingMessage pending, Receipt.Stored stored) {}
        };

    LedgerSender.send(
        check.files(),
        new RecordingSender(),
        SendPolicy.of(1),
        confirmed,
        Progress.NONE,
        () -> false);

    assertThat(asked).containsExactly(0L, 1L, 3L);
  }

  @Test
  void newestRecordFirstIsRefusedUntilAnOptionDecides() {
    String name = "exports/newest-first-ledger.csv";

    ToolRun refused = validate(name, "");
    assertThat(refused.exitCode()).isEqualTo(65);
    assertThat(refused.out())
        .contains("the newest record is first: 'occurred_at' goes from 2026-03-03T10:00:00Z back")
        .contains("add --newest-first");
    assertThat(validate(name, "--newest-first").out())
        .startsWith("4 records of 1 order, no problem");
  }

  @Test
  void newestRecordFirstIsDetectedInGenericData() {
    String name = "exports/newest-first-bookings.csv";

    assertThat(validate(name, ACCOUNT).out()).contains("'booked' goes from 2026-03-03 back");
    assertThat(validate(name, ACCOUNT + " --no-newest-first").exitCode()).isZero();
    assertThat(validate(name, ACCOUNT + " --newest-first").exitCode()).isZero();
  }

  @Test
  void newestFirstBeginsWithTheLastRecord() throws IOException {
    Path receipts = folder.resolve("r.jsonl");
    Path file = LedgerFiles.ofCase("exports/newest-first-ledger.csv");

    ToolRun.run("replay", "--dry-run", "--newest-first", "--receipts", receipts, file);

    Path sorted =
        LedgerFiles.write(
            folder,
            "sorted.csv",
            "op,order_id,txn_id,amount,currency,occurred_at\n"
                + "create,N-1,t1,10.00,EUR,2026-03-01T10:00:00Z\n"
                + "add,N-1,t2,20.00,EUR,2026-03-02T10:00:00Z\n"
                + "modify,N-1,t2,15.00,EUR,2026-03-02T12:00:00Z\n"
                + "add,N-1,t3,30.00,EUR,2026-03-03T10:00:00Z\n");
    Path expected = folder.resolve("expected.jsonl");
    ToolRun.run("replay", "--dry-run", "--receipts", expected, sorted);
    assertThat(receipts).hasSameTextualContentAs(expected);
  }

  @Test
  void orderWithoutTimesThatIsCreatedLastIsRefused() throws IOException {
    Path file =
        LedgerFiles.write(
            folder,
            "l.csv",
            "op,order_id,txn_id,amount,currency\nadd,A,t2,1,EUR\ncreate,A,t1,1,EUR\n");

    assertThat(LedgerFiles.problems(file))
        .first()
        .asString()
        .startsWith("line 2: add comes before the create of order 'A'")
        .endsWith("--newest-first");
  }

  @Test
  void totalRowInGenericDataIsReported() {
    assertThat(
            validate(
                    "exports/statement-with-total.csv",
                    "--group-field=account --id-field=booking --sequence-field=n --type=booking")
                .out())
        .contains("line 7: looks like a total, not like a record; delete it");
  }

  @Test
  void nextDayContinuesTheNumbersOfItsReceipts() throws IOException {
    Path monday = LedgerFiles.ofCase("exports/ledger-monday.csv");
    Path tuesday = LedgerFiles.ofCase("exports/ledger-tuesday.csv");
    Path first = folder.resolve("monday.jsonl");
    Path second = folder.resolve("tuesday.jsonl");

    assertThat(ToolRun.run("replay", "--dry-run", "--receipts", first, monday).out())
        .doesNotContain("note");
    assertThat(ToolRun.run("replay", "--dry-run", tuesday).out())
        .contains("records of 'D-1' are numbered from 1")
        .contains("--continue-from RECEIPTS");
    ToolRun run =
        ToolRun.run("replay", "--dry-run", "--continue-from", first, "--receipts", second, tuesday);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).doesNotContain("note");
    assertThat(Files.readString(second)).contains("\"sequence\":3", "\"sequence\":4");
    assertThat(Files.readAllLines(second)).hasSize(2);
  }

  @Test
  void receiptsUsedToContinueNumberingAreNotOverwritten() throws IOException {
    Path file = LedgerFiles.ofCase("exports/ledger-tuesday.csv");
    Path receipts = Files.createFile(folder.resolve("r.jsonl"));

    assertThat(
            ToolRun.run(
                    "replay",
                    "--dry-run",
                    "--continue-from",
                    receipts,
                    "--receipts",
                    receipts,
                    file)
                .exitCode())
        .isEqualTo(64);
  }

  private static ToolRun validate(String name, String options) {
    List<String> given = options.isBlank() ? List.of() : List.of(options.strip().split(" "));
    return ToolRun.run("validate", given, LedgerFiles.ofCase(name));
  }
}
