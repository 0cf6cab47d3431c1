package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.producer.LedgerFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements that the worker would book wrongly, or park, are refused before they are sent. */
class BankStatementsTest {
  private static final List<String> WALLET =
      List.of("--type=wallet.v1", "--message-group=wallet", "--id-field=Transaction ID");

  private final Path receipts;

  BankStatementsTest(@TempDir Path folder) {
    receipts = folder.resolve("receipts.jsonl");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--number-format=comma-grouped", "--time-zone=UTC", "--repeated-hour=later"})
  void optionThatConvertsOnlyLedgersIsRefused(String option) {
    ToolRun run =
        replay(
            "thousands", "--type=bank.v1", "--message-group=giro", "--id-field=Referenz", option);

    assertThat(run.exitCode()).isEqualTo(64);
    assertThat(run.err())
        .contains(option.substring(0, option.indexOf('=')) + " is only for ledgers");
  }

  @Test
  void repeatedHourNeedsATimeZone() {
    assertThat(replay("thousands", "--repeated-hour=later").err())
        .contains("no effect without --time-zone");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rowThatHasChangedSinceItWasSentIsNamed(boolean isNumbered) {
    List<String> numbering = isNumbered ? List.of() : List.of("--no-sequence");
    replay("wallet-1", WALLET, numbering, "--receipts", receipts);

    ToolRun run = replay("wallet-2", WALLET, numbering, "--continue-from", receipts);

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.err()).contains("wallet-2.csv: line 2", "id \"X2\" with other content");
    assertThat(replay("wallet-1", WALLET, numbering, "--continue-from", receipts).exitCode())
        .isZero();
  }

  @Test
  void changedRowCanBeAccepted() {
    replay("wallet-1", WALLET, "--receipts", receipts);

    ToolRun run = replay("wallet-2", WALLET, "--continue-from", receipts, "--accept-suspect");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("X2");
  }

  @Test
  void idOfAnotherAccountNeedsAnotherType() {
    replay(
        "account-1",
        "--type=bank.v1",
        "--id-field=reference",
        "--message-group=giro",
        "--receipts",
        receipts);
    List<String> savings =
        List.of("--id-field=reference", "--message-group=savings", "--continue-from=" + receipts);

    assertThat(replay("account-2", savings, "--type=bank.v1").err())
        .contains("line 3", "id \"20260331-1\" in the group 'giro'");
    assertThat(replay("account-2", savings, "--type=bank.savings.v1").exitCode()).isZero();
  }

  private static ToolRun replay(String file, Object... options) {
    List<Object> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        0, List.of("replay", "--dry-run", LedgerFiles.ofCase("exports/" + file + ".csv")));
    return ToolRun.run(arguments.toArray());
  }
}
