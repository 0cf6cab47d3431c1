package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.internal.CanonicalJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Entries of a folder that look like data and are not read. */
class UnreadFilesTest {
  private static final String LEDGER = "op,order_id,txn_id,amount,currency\ncreate,A,t1,1,EUR\n";

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "july.XLSX, save it as CSV",
    "july.ods, save it as CSV",
    "july.zip, unpack it",
    "july.parquet, export the data as CSV",
    "july.tsv, --input-format",
    "july.csv.1, --input-format",
    "july.txt, --input-format",
    "part-00000, --input-format",
    "customers.csv, not a ledger"
  })
  void fileIsNamedInBothSummariesAndRefusedUnlessAccepted(String name, String advice)
      throws IOException {
    write("june.csv", LEDGER);
    Path unread = write(name, "name,city\nA,B\n");

    assertThat(ToolRun.run("replay", "--dry-run", "--accept-suspect", folder).out())
        .contains(unread + ": not read", advice);
    for (boolean accepts : List.of(false, true)) {
      ToolRun run =
          ToolRun.run(
              "replay", "--dry-run", "--output=json", "--accept-suspect=" + accepts, folder);
      JsonNode entry = CanonicalJson.read(run.out().getBytes(UTF_8)).at("/unread_files/0");
      assertThat(run.exitCode()).isEqualTo(accepts ? 0 : 65);
      assertThat(entry.path("file").asString()).isEqualTo(unread.toString());
      assertThat(entry.path("reason").asString()).contains(advice);
    }
  }

  @Test
  void subfolderWithDataIsNamed() throws IOException {
    write("june.csv", LEDGER);
    Files.createDirectory(folder.resolve("later"));
    write("later/july.csv", LEDGER);
    assertThat(refused(folder, "")).contains("later: not read: a subfolder");
  }

  @Test
  void workbookAloneIsRefusedWithAdvice() throws IOException {
    Path workbook = write("july.xlsx", "");
    assertThat(refused(folder, "")).contains("july.xlsx", "save it as CSV");
    assertThat(ToolRun.run("validate", workbook).err()).contains("save it as CSV");
  }

  @Test
  void companionFilesAreNotData() throws IOException {
    Path ledger = write("june.csv", LEDGER);
    for (String name :
        List.of("README.txt", "june.csv.sha256", "june.csv.ledger.checkpoint", "~$june.xlsx")) {
      write(name, "a,b");
    }
    write("notes.txt", "Exported on Monday, by hand.");
    ToolRun.run("replay", "--dry-run", "--receipts", folder.resolve("june.csv.sent"), ledger);
    assertThat(accepted(folder, "--strict")).doesNotContain("note");
  }

  private Path write(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }
}
