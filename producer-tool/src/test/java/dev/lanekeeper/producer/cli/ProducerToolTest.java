package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.ToolRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.producer.LedgerFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that read ledgers and generic data, as they are typed. */
class ProducerToolTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void validateListsEveryProblemAndEndsWithBadData() throws IOException {
    Path file =
        LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + "add,A,t1,0,1,EUR,,,\n".repeat(23));

    ToolRun run = run("validate", file);

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.out().lines()).hasSize(23).allMatch(line -> line.contains("seq \"0\""));
    assertThat(run("validate", LedgerFiles.ofCase("ids/equal-content.csv")).out())
        .isEqualTo("5 records of 1 order, no problem\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"empty/no-bytes.csv", "empty/header-only.csv", "empty/blank.jsonl"})
  void fileWithoutRecordsIsBadInput(String name) {
    Path file = LedgerFiles.ofCase(name);

    assertThat(run("validate", file).exitCode()).isEqualTo(65);
    ToolRun replay = run("replay", "--endpoints", "127.0.0.1:1", file);
    assertThat(replay.exitCode()).isEqualTo(65);
    assertThat(replay.err()).isEqualTo("error: " + file + ": no records\n");
  }

  @Test
  void encodingCanBeSetByAnOption() {
    Path file = LedgerFiles.ofCase("saved/cp1252.csv");

    assertThat(run("validate", "--encoding", "windows-1252", file).exitCode()).isZero();
    assertThat(run("validate", file).exitCode()).isEqualTo(65);
  }

  @Test
  void numberFormatIsDeclaredForTheRun() throws IOException {
    Path file =
        LedgerFiles.write(
            folder,
            "l.csv",
            LedgerFiles.HEADER + "create,A,t1,1,\"1.488,69\",EUR,,,\nadd,A,t2,2,1.5,EUR,,,\n");

    ToolRun run = run("validate", "--number-format", "comma-grouped", file);

    assertThat(run.out())
        .isEqualTo(
            file
                + ": line 3: amount \"1.5\": not in the format of --number-format comma-grouped;"
                + " write it like 1.234,56\n");
  }

  @Test
  void errorSuggestsAddingAnOptionIfOneWouldFixTheFile() throws IOException {
    Path file =
        LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + "add,A,t1,1,\"1,5\",EUR,,,\n");

    assertThat(run("validate", file).err())
        .isEqualTo(
            "error: 1 problem; add the options that are named above, or correct the files, and run"
                + " the command again\n");
  }

  @Test
  void anyFileIsReplayedByTheNamesOfItsFields() throws IOException {
    Path file = LedgerFiles.write(folder, "stock.csv", "warehouse,move,n\nA,m1,1\nA,m2,2\n");
    Path receipts = folder.resolve("receipts.jsonl");
    List<String> names =
        List.of("--group-field", "warehouse", "--id-field", "move", "--sequence-field", "n");

    ToolRun run =
        run("replay", "--type", "stock.v1", "--dry-run", "--receipts", receipts, file, names);
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(Files.readAllLines(receipts))
        .hasSize(2)
        .first()
        .asString()
        .contains("\"source\":\"/records/stock.v1\"", "\"id\":\"m1\"", "\"group\":\"A\"");
    assertThat(run("validate", "--type", "stock.v1", file, names).out())
        .isEqualTo("2 records of 1 group, no problem\n");
    assertThat(run("validate", file, names).err())
        .contains("needs --group-field, --id-field and --type");
    assertThat(run("validate", "--type", "a b", file, names).exitCode()).isEqualTo(64);
    assertThat(run("validate", "--type", "a", "--whole-orders", file, names).exitCode())
        .isEqualTo(64);
  }

  @Test
  void genericDataGetsAOneLineHintOnHowToSendIt() throws IOException {
    Path file = LedgerFiles.write(folder, "stock.csv", "warehouse,article,kind,move\nA,7,in,1\n");

    ToolRun refused = run("replay", file);
    assertThat(refused.exitCode()).isEqualTo(65);
    assertThat(refused.err().lines())
        .singleElement()
        .asString()
        .startsWith("error: " + file + ": line 1: not a ledger")
        .contains("--group-field", "--id-field", "--type", "--type-field");

    List<String> names =
        List.of("--group-field", "warehouse,article", "--id-field", "move", "--type-field", "kind");
    assertThat(run("replay", "--dry-run", "--no-sequence", file, names).out())
        .isEqualTo(
            """
            records       1
            groups        1
            skipped rows  0
            sent          0 (dry run)
            """);
    assertThat(run("validate", "--no-sequence", file, names).exitCode()).isZero();
    assertThat(run("validate", "--no-sequence", "--sequence-field", "move", file, names).err())
        .contains("--no-sequence and --sequence-field contradict each other");
    assertThat(run("validate", "--no-sequence", file).err())
        .contains("needs --group-field, --id-field and --type or --type-field");
  }

  @Test
  void orderLifecycleIsCheckedOnDemand() {
    Path file = LedgerFiles.ofCase("values/sequences.jsonl");

    assertThat(run("validate", file).out().lines()).hasSize(2);
    assertThat(run("validate", "--whole-orders", file).out().lines()).hasSize(8);
    assertThat(run("replay", "--dry-run", "--whole-orders", file).err()).contains("8 problems");
  }

  @Test
  void helpNamesTheCommands() {
    ToolRun help = run("--help");

    assertThat(help.exitCode()).isZero();
    assertThat(help.out()).startsWith("Usage: producer-tool").contains("replay", "generate");
    assertThat(help.err()).isEmpty();
  }
}
