package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A receipts file is replaced only by the receipts of confirmed messages. */
class KeptReceiptsTest {
  private final DailyLedgers ledgers;
  private final Path ledger;

  KeptReceiptsTest(@TempDir Path folder) throws IOException {
    ledgers = new DailyLedgers(folder);
    ledger = ledgers.write("monday.csv", "create,R-71,p1,100.00,EUR,2026-12-28T09:10:00Z");
  }

  @Test
  void runThatCannotConnectKeepsThem() throws IOException {
    Path receipts = ledgers.send(ledger);
    String before = Files.readString(receipts);

    assertThat(DailyLedgers.runWithoutBroker("replay", "--receipts", receipts, ledger).exitCode())
        .isEqualTo(69);
    assertThat(receipts).hasContent(before);
  }

  @Test
  void dryRunRefusesToReplaceThem() throws IOException {
    Path receipts = ledgers.send(ledger);
    String before = Files.readString(receipts);

    assertThat(ToolRun.run("replay", "--dry-run", "--receipts", receipts, ledger).exitCode())
        .isEqualTo(64);
    assertThat(receipts).hasContent(before);
  }

  @Test
  void runThatSendsReplacesThem() throws IOException {
    ledgers.send(ledger);
    Path receipts = ledgers.send(ledgers.write("monday.csv", "create,B,p1,1.00,EUR,"));

    assertThat(Files.readAllLines(receipts)).singleElement().asString().contains("orders/B");
  }
}
