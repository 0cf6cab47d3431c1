package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.DailyLedgers.runWithoutBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Receipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a confirmed send to the same destination lets {@code --continue-from} skip a record. */
class ForeignReceiptsTest {
  private final DailyLedgers ledgers;
  private final Path ledger;

  ForeignReceiptsTest(@TempDir Path folder) throws IOException {
    ledgers = new DailyLedgers(folder);
    ledger = ledgers.write("monday.csv", "create,R-71,p1,100.00,EUR,2026-12-28T09:10:00Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replay", "batch"})
  void receiptsOfADryRunAreRefused(String command) throws IOException {
    Path receipts = ledgers.folder().resolve("dry.jsonl");
    ToolRun.run("replay", "--dry-run", "--receipts", receipts, ledger);

    ToolRun run = runWithoutBroker(command, "--continue-from", receipts, ledger);

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.err()).contains("dry.jsonl: line 1", "dry run", "--continue-from");
  }

  @ParameterizedTest
  @CsvSource({
    "--topic=other, --namespace=",
    "--topic=other, --dry-run",
    "--topic=topic, --namespace=other"
  })
  void receiptsOfAnotherTopicAreRefused(String topic, String option) throws IOException {
    ToolRun run =
        runWithoutBroker("replay", topic, option, "--continue-from", ledgers.send(ledger), ledger);

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.err()).contains("monday.csv.receipts: line 1", "'other'");
  }

  @Test
  void repeatThatWentToAnotherAddressNeedsADecision() throws IOException {
    List<Object> arguments =
        List.of(
            "replay",
            "--dry-run",
            "--endpoints=moved:1",
            "--continue-from",
            ledgers.send(ledger),
            ledger);

    assertThat(ToolRun.run(arguments).err())
        .contains("monday.csv: line 2", "e:1", "--possible-repeats skip");
    assertThat(ToolRun.run(arguments, "--possible-repeats=send").exitCode()).isEqualTo(65);
    assertThat(ToolRun.run(arguments, "--possible-repeats=skip").out()).contains("line 2: skipped");
  }

  @Test
  void newRecordsContinueAtAnotherAddressWithANote() throws IOException {
    Path tuesday = ledgers.write("tuesday.csv", "add,R-71,p2,20.00,EUR,");

    ToolRun run =
        ToolRun.run(
            "replay",
            "--dry-run",
            "--endpoints=moved:1",
            "--continue-from",
            ledgers.send(ledger),
            tuesday);

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("tuesday.csv: line 2", "e:1");
  }

  @Test
  void receiptsOfTheSameDestinationSkipRecords() {
    assertThat(
            ToolRun.run(
                    "replay",
                    "--dry-run",
                    DailyLedgers.DESTINATION,
                    "--continue-from",
                    ledgers.send(ledger),
                    ledger)
                .out())
        .contains("line 2: skipped");
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1:8081, localhost:8081", "Proxy:8081, proxy:8081"})
  void otherSpellingOfAnAddressSkipsRecords(String earlier, String now) throws IOException {
    Path receipts = ledgers.send(ledger);
    Files.writeString(receipts, Files.readString(receipts).replace("e:1", earlier));

    ToolRun run =
        ToolRun.run("replay", "--dry-run", "--endpoints", now, "--continue-from", receipts, ledger);

    assertThat(run.out()).contains("line 2: skipped");
  }

  @Test
  void oldReceiptsFitEveryDestination() throws IOException {
    Path receipts = ledgers.send(ledger);
    Files.write(receipts, Receipt.read(Files.readAllBytes(receipts)).json());

    assertThat(
            ToolRun.run(
                    "replay",
                    "--dry-run",
                    "--topic=other",
                    "--endpoints=moved:1",
                    "--continue-from",
                    receipts,
                    ledger)
                .out())
        .contains("line 2: skipped");
  }
}
