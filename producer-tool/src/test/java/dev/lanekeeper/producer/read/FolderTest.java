package dev.lanekeeper.producer.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.cli.ToolRun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files of a folder are read, and in which order. */
class FolderTest {
  private static final String ROW =
      "op,order_id,txn_id,seq,amount,currency\ncreate,%s,t1,1,1,EUR\n";

  @TempDir private Path folder = Path.of("");

  @Test
  void partsAreReadInNumericOrder() throws IOException {
    write("part-10.csv", "part-2.csv", "part-1.csv");

    assertThat(names(check())).containsExactly("part-1.csv", "part-2.csv", "part-10.csv");
  }

  @Test
  void hiddenFilesAndLinksOfAConfigMapAreSkipped() throws IOException {
    Path version = Files.createDirectory(folder.resolve("..2026_12_21"));
    Files.writeString(version.resolve("orders.csv"), ROW.formatted("A"));
    Files.createSymbolicLink(folder.resolve("..data"), version.getFileName());
    Files.createSymbolicLink(folder.resolve("orders.csv"), Path.of("..data", "orders.csv"));
    Files.write(folder.resolve("._orders.csv"), new byte[] {0, 5, 22, 7});

    assertThat(names(check())).containsExactly("orders.csv");
    assertThat(check().problems()).isEmpty();
  }

  @Test
  void nonLedgerFileIsNotReadAndIsAProblem() throws IOException {
    write("ledger.csv");
    Path other = Files.writeString(folder.resolve("customers.csv"), "name,city\nA,B\n");

    assertThat(names(check())).containsExactly("ledger.csv");
    assertThat(check().problems())
        .singleElement()
        .asString()
        .startsWith(other + ": not read: not a ledger");
  }

  /** The checkpoint is refused only for its endpoints, before the tool connects. */
  @Test
  void checkpointThatBeganInPlainOrderContinues() throws IOException {
    write("2.csv", "10.csv");
    Path checkpoint = folder.resolve("10.csv.ledger.checkpoint");
    Files.writeString(checkpoint, header(folder.resolve("10.csv"), folder.resolve("2.csv")));

    assertThat(LedgerFiles.of(List.of(folder), ReadingRules.DEFAULT, InputStream.nullInputStream()))
        .extracting(file -> String.valueOf(file.name().getFileName()))
        .containsExactly("2.csv", "10.csv");
    assertThat(ToolRun.run("replay", "--endpoints=127.0.0.1:2", folder).err())
        .contains("10.csv.ledger.checkpoint: this checkpoint is for topic 'ledger' at 127.0.0.1:1");
  }

  private static String header(Path first, Path second) {
    return """
    {"version":2,"endpoints":"127.0.0.1:1","topic":"ledger","files":[{"file":"%s","sha256":""},{"file":"%s","sha256":""}],"settings":{}}
    {"from":0,"to":0}
    """
        .formatted(first, second);
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.writeString(folder.resolve(name), ROW.formatted(name));
    }
  }

  private CheckResult check() {
    return LedgerCheck.of(
        LedgerFiles.of(List.of(folder), ReadingRules.DEFAULT, InputStream.nullInputStream()));
  }

  private static List<String> names(CheckResult check) {
    return check.files().stream()
        .map(file -> String.valueOf(file.file().name().getFileName()))
        .toList();
  }
}
