package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.FileReading.check;
import static dev.lanekeeper.producer.cli.FileReading.keys;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input beyond a limit of the parsers is bad input, never a crash. */
class ParserLimitsIT {
  private static final String FIELDS = "--group-field=g --id-field=id --type=t";
  private static final int TOO_LONG = 8_500_000;
  private static final String CSV = "op,order_id,txn_id,currency,amount\ncreate,A,t1,EUR,";

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({"a.jsonl, false", "a.json, false", "a.jsonl, true", "a.json, true"})
  void jsonLimitIsReportedWithFileAndLine(String name, boolean generic) throws IOException {
    String options = generic ? FIELDS : "";
    int depth = generic ? 500 : 20;
    assertThat(keys(json(name, nested(depth - 1)), options)).hasSize(1);
    Map<String, String> valuesByLimit =
        Map.of(
            depth + " levels",
            nested(depth),
            "8388608 characters",
            '"' + "x".repeat(TOO_LONG) + '"',
            "1000 digits",
            "1".repeat(1001),
            "50000 characters",
            "{\"" + "k".repeat(50_001) + "\":1}");
    for (Map.Entry<String, String> limit : valuesByLimit.entrySet()) {
      Path file = json(name, limit.getValue());
      assertThat(refused(file, options))
          .startsWith(file + ": line 2")
          .contains("more than " + limit.getKey());
    }
  }

  @Test
  void replayRefusesDeepJson() throws IOException {
    ToolRun run = ToolRun.run("replay", "--dry-run", json("a.jsonl", nested(20)));
    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.err()).contains("a.jsonl: line 2", "20 levels");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "NaN",
        "-Infinity",
        "+1",
        "0x1F",
        "/* c */1",
        "# c",
        "[1}",
        "\u001e1",
        "01",
        "'a'",
        ".5"
      })
  void syntaxErrorNamesNoSettingOfJackson(String value) throws IOException {
    for (String name : List.of("a.json", "a.jsonl")) {
      for (String options : List.of("", FIELDS)) {
        assertThat(check(json(name, value), options).problems())
            .singleElement()
            .asString()
            .contains("invalid JSON")
            .doesNotContain("Feature", "ALLOW_", "REDACTED", "`");
      }
    }
  }

  @Test
  void hugeExponentIsRefused() throws IOException {
    assertThat(refused(json("a.jsonl", "1e99999999999"), FIELDS))
        .contains("line 2", "exponent beyond 2147483647");
    assertThat(refused(json("a.json", "1e99999999999"), FIELDS))
        .contains("exponent beyond 2147483647");
  }

  @Test
  void overlongCsvLineIsNotBlamedOnAQuote() throws IOException {
    assertThat(refused(write("a.csv", CSV + "x".repeat(TOO_LONG)), ""))
        .contains("line 2: the row has more than 8388608 characters")
        .doesNotContain("quote");
    assertThat(refused(write("a.csv", CSV + ("x".repeat(TOO_LONG / 10) + ",").repeat(10)), ""))
        .contains("line 2: the row has more than 8388608 characters");
    assertThat(refused(write("a.csv", CSV + ",".repeat(20_000)), ""))
        .contains("line 2: the row has more than 16384 fields");
  }

  @Test
  void unclosedQuoteInALargeFileIsNamed() throws IOException {
    assertThat(refused(write("a.csv", CSV + '"' + "text\n".repeat(TOO_LONG / 5)), ""))
        .contains("line 2: a quote opens here");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x"})
  void surrogatePairAtTheEndOfABufferIsRead(String shift) throws IOException {
    Path file = write("a.csv", "g,id,text\nA,1," + shift + "😀".repeat(600_000));
    assertThat(keys(file, FIELDS)).containsExactly("A 1");
  }

  @Test
  void overlongAmountIsRefused() throws IOException {
    assertThat(refused(write("a.csv", CSV + "1." + "0".repeat(100_000)), ""))
        .contains("line 2", "more than 1000 characters");
  }

  @Test
  void overlongColumnNameIsRefused() throws IOException {
    assertThat(refused(write("a.csv", "g,id," + "k".repeat(50_001) + "\nA,1,2\n"), FIELDS))
        .contains("line 1", "more than 50000 bytes");
  }

  private static String nested(int levels) {
    return "[".repeat(levels) + "]".repeat(levels);
  }

  /** Writes a record on line 2 that is valid as a ledger record and as generic data. */
  private Path json(String name, String extra) throws IOException {
    return write(
        name,
        "\n{\"op\":\"delete\",\"order_id\":\"A\",\"g\":\"A\",\"id\":1,\"extra\":" + extra + "}");
  }

  private Path write(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }
}
