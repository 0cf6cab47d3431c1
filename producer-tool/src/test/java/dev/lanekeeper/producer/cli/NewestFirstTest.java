package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.LedgerFiles.ofCase;
import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.check;
import static dev.lanekeeper.producer.cli.FileReading.keys;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Detection of files that begin with their newest record. */
class NewestFirstTest {
  private static final String FIELDS = "--group-field=g --id-field=id --type=t";

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1772403600                       | 1772407200
          1772403600001                    | 1772403600002
          1772403600000001                 | 1772403600000002
          1772403600000000001              | 1772403600000000002
          1772403600.25                    | 1772403600.5
          46082.25                         | 46082.5
          20260228                         | 20260301
          20260301095959                   | 20260301100000
          20260301T095959Z                 | 20260301T100000Z
          03/02/2026                       | 03/03/2026
          12/31/2025                       | 01/01/2026
          31.12.25                         | 01.01.26
          3/1/2026 11:00 AM                | 3/1/2026 1:00 PM
          2026/3/9 9:00                    | 2026/3/10 8:00
          2026年3月9日 10:00                 | 2026年3月10日 09:00
          `2026-03-01 10:00:00             | `2026-03-01 11:00:00
          31-MAR-26                        | 01-APR-26
          March 31, 2026                   | April 1st, 2026
          Tue, 31 Mar 2026 10:00:00 GMT    | Wed, 1 Apr 2026 09:00:00 GMT
          Tue Mar 31 10:00:00 UTC 2026     | Wed Apr  1 09:00:00 UTC 2026
          31/Mar/2026:10:00:00 +0100       | 01/Apr/2026:09:00:00 +0100
          2026-10-25T02:30:00+02:00        | 2026-10-25T02:10:00+01:00
          2026-03-01T10:00:00Z             | 2026-03-01T10:00:00.5Z
          """)
  void orderIsRecognizedInUsualSpellings(String older, String newer) throws IOException {
    assertThat(keys(times("created", older, newer), FIELDS)).containsExactly("A e0", "A e1");
    Path reversed = times("created", newer, older);
    assertThat(check(reversed, FIELDS).problems())
        .singleElement()
        .asString()
        .contains("the newest record is first", "--newest-first");
    assertThat(keys(reversed, FIELDS + " --newest-first")).containsExactly("A e1", "A e0");
  }

  @ParameterizedTest
  @CsvSource({"unix-times.jsonl, ''", "us-dates.csv, ''", "us-dates.csv, --date-format=MM/dd/yyyy"})
  void exportIsRefused(String name, String option) {
    assertThat(
            refused(
                ofCase("exports/newest-first-" + name),
                "--group-field=account --id-field=id --type-field=type " + option))
        .contains("add --newest-first");
  }

  @Test
  void dateFormatDecidesIfTheOrderDependsOnIt() throws IOException {
    Path file = times("x", "01/02/2026", "02/01/2026");
    assertThat(refused(file, FIELDS)).contains("may be first", "--date-format");
    assertThat(refused(file, FIELDS + " --date-format=dd/MM/yyyy")).contains("record is first");
    assertThat(keys(file, FIELDS + " --date-format=MM/dd/yyyy")).hasSize(2);
  }

  @Test
  void fallingNumbersWithoutATimeNameOnlyCauseAWarning() throws IOException {
    assertThat(accepted(times("reference", "1772407200", "1772403600"), FIELDS))
        .contains("if these numbers are times");
  }

  @Test
  void missingFirstTimeAndManyEqualTimesHideNothing() throws IOException {
    String[] dates = new String[1500];
    Arrays.fill(dates, "2026-03-02");
    dates[0] = "";
    dates[1499] = "2026-03-01";
    assertThat(refused(times("x", dates), FIELDS)).contains("--newest-first");
  }

  @Test
  void dateAndTimeInSeparateColumnsAreCombined() throws IOException {
    Path file =
        write("a.csv", "g,id,Date,Time\nA,b,03/01/2026,11:00:00\nA,a,03/01/2026,10:00:00\n");
    assertThat(refused(file, FIELDS)).contains("--newest-first");
  }

  @Test
  void nestedTimeIsFound() throws IOException {
    Path file =
        write(
            "a.jsonl",
            """
            {"g":"A","id":2,"meta":{"ts":1772407200}}
            {"g":"A","id":1,"meta":{"ts":1772403600}}
            """);
    assertThat(refused(file, FIELDS)).contains("'meta/ts' goes from");
  }

  @Test
  void oneRowOutOfPlaceCausesANote() throws IOException {
    Path file = times("x", "2026-03-04", "2026-03-05", "2026-03-03", "2026-03-02", "2026-03-01");

    assertThat(accepted(file, FIELDS)).contains("3 of 4", "--newest-first");
    assertThat(accepted(file, FIELDS + " --newest-first")).doesNotContain("newest");
    assertThat(accepted(file, FIELDS + " --no-newest-first")).doesNotContain("newest");
  }

  @Test
  void createAboveAReversedLedgerCausesANote() throws IOException {
    Path file =
        new DailyLedgers(folder)
            .write(
                "a.csv",
                "create,A,t,1,EUR,2026-03-01T10:00:00Z",
                "modify,A,t,3,EUR,2026-03-03T10:00:00Z",
                "modify,A,t,2,EUR,2026-03-02T10:00:00Z");

    assertThat(accepted(file, "")).contains("--newest-first");
  }

  private Path times(String column, String... values) throws IOException {
    return write(
        "times.csv",
        IntStream.range(0, values.length)
            .mapToObj(i -> "A,e" + i + ",\"" + values[i] + "\"\n")
            .collect(Collectors.joining("", "g,id," + column + "\n", "")));
  }

  private Path write(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }
}
