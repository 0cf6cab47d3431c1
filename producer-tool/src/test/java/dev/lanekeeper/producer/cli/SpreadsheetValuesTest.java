package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rounded ids, typographic minus signs, and local times in the hour that exists twice. */
class SpreadsheetValuesTest {
  private static final String HEADER = "op,order_id,txn_id,amount,currency,seq,occurred_at\n";
  private static final String BERLIN = "--time-zone=Europe/Berlin";
  private static final String NIGHT =
      """
      create,N-1,t1,12.00,EUR,1,2026-10-25 01:50:00
      create,N-2,t1,8.00,EUR,1,2026-10-25 02:40:00%s
      add,N-2,t2,3.00,EUR,2,2026-10-25 02:10:00%s
      add,N-2,t3,3.00,EUR,3,2026-10-25 02:50:00%2$s
      add,N-1,t2,1.00,EUR,2,2026-10-25 03:05:00
      """;

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {"2.02603E+17,t1", "A,4.2e+17", "\"2,02603E+17\",t1", "2E+17,t1", "A,2.02603E17"})
  void roundedIdIsRefusedUnlessItIsAccepted(String ids) throws IOException {
    Path file = ledger("create," + ids + ",1.00,EUR,1,\n");
    List<String> otherData =
        List.of("--group-field=order_id", "--id-field=op,txn_id", "--type=t", "--no-sequence");

    for (List<String> options : List.of(List.<String>of(), otherData)) {
      ToolRun refused = ToolRun.run("replay", "--dry-run", "--on-error=skip-order", options, file);
      assertThat(refused.exitCode()).isEqualTo(65);
      assertThat(refused.err()).contains("line 2", "a spreadsheet has rounded");
      ToolRun run = ToolRun.run("replay", "--dry-run", "--accept-suspect", options, file);
      assertThat(run.exitCode()).as(run.err()).isZero();
      assertThat(run.out()).contains("line 2", "a spreadsheet has rounded");
    }
  }

  @Test
  void strictAcceptsNothingSuspect() throws IOException {
    Path file = ledger("create,A,t1,1.00,EUR,1,\n");
    assertThat(ToolRun.run("validate", "--strict", "--accept-suspect", file).exitCode())
        .isEqualTo(64);
  }

  @Test
  void hexadecimalIdIsNotTakenForARoundedOne() throws IOException {
    assertThat(
            ToolRun.run("validate", "--strict", ledger("create,2E17,1e10,1.00,EUR,1,\n"))
                .exitCode())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"−", "－", "﹣"})
  void typographicMinusIsRead(String minus) throws IOException {
    String row = "create,A−1,t1,~12.50,EUR,1,2026-03-02T09:00:00~05:00\n";

    assertThat(receipts(row.replace("~", minus))).isEqualTo(receipts(row.replace("~", "-")));
  }

  @ParameterizedTest
  @CsvSource({"earlier, +02:00, +02:00", "later, +01:00, +01:00", "file-order, +02:00, +01:00"})
  void optionDecidesTheRepeatedHour(String choice, String first, String second) throws IOException {
    assertThat(receipts(night("", ""), BERLIN, "--repeated-hour=" + choice))
        .isEqualTo(receipts(night(first, second), BERLIN));
  }

  @Test
  void errorNamesThatOption() throws IOException {
    assertThat(ToolRun.run("validate", BERLIN, ledger(night("", ""))).out())
        .contains("line 3", "add --repeated-hour");
  }

  @Test
  void fileOrderDecidesNothingInAnUnsortedFile() throws IOException {
    Path file = ledger(night("", "") + "create,N-3,t1,1.00,EUR,1,2026-10-25 02:30:00\n");

    assertThat(ToolRun.run("validate", BERLIN, "--repeated-hour=file-order", file).out())
        .contains("line 7", "not sorted by time");
  }

  private static String night(String firstOffset, String secondOffset) {
    return String.format(Locale.ROOT, NIGHT, firstOffset, secondOffset);
  }

  private String receipts(String rows, String... options) throws IOException {
    Path receipts = Files.createTempDirectory(folder, "run").resolve("receipts");
    ToolRun run =
        ToolRun.run("replay", "--dry-run", "--receipts", receipts, List.of(options), ledger(rows));
    assertThat(run.exitCode()).as(run.err()).isZero();
    return Files.readString(receipts);
  }

  private Path ledger(String rows) throws IOException {
    return Files.writeString(folder.resolve("ledger.csv"), HEADER + rows);
  }
}
