package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.LedgerFiles.ofCase;
import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.bodies;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.producer.journal.SendSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports in which quotes are ordinary characters. */
class QuotingTest {
  private static final Path REPORT = ofCase("exports/unquoted-orders.csv");
  private static final String ORDERS =
      "--group-field=order-id --id-field=order-item-id --type=order.v1";
  private static final String FIELDS = "--group-field=g --id-field=id --type=t";

  @TempDir private Path folder = Path.of("");

  @Test
  void withoutQuotingEachLineIsARecordAndKeepsItsQuotes() {
    assertThat(bodies(REPORT, ORDERS + " --no-quoting"))
        .hasSize(5)
        .anyMatch(body -> body.contains("\"\\\"Sunrise poster, A2\""))
        .anyMatch(body -> body.contains("\"Pizza stone 12\\\"\""));
  }

  @Test
  void swallowedRowsAreRefusedUntilAnOptionDecides() {
    assertThat(refused(REPORT, ORDERS))
        .contains("line 2: a quoted field joins 4 lines", "--no-quoting");
    assertThat(accepted(REPORT, ORDERS + " --accept-suspect")).contains("2 records", "joins");
    assertThat(accepted(REPORT, ORDERS + " --quoting"))
        .contains("2 records")
        .doesNotContain("joins");
  }

  @Test
  void textOfSeveralLinesCausesNoWarning() throws IOException {
    assertThat(accepted(write("g,id,note\nA,1,\"Dear Sir,\nthanks, and bye\"\n"), FIELDS))
        .doesNotContain("quoting");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"open\t1\n", "\"Sun\" poster\t1\n", "\"open\t1\nB\t2\tx\t12\"\n"})
  void errorsThatStrayQuotesCauseNameTheOption(String rest) throws IOException {
    Path file = write("g\tid\tname\tsize\nA\t1\t" + rest);

    assertThat(refused(file, FIELDS)).contains("--no-quoting");
    assertThat(bodies(file, FIELDS + " --no-quoting")).hasSize((int) rest.lines().count());
  }

  @Test
  void charactersOutsideTheBasicPlaneAreNoQuotes() throws IOException {
    String rat = "\ud83d\udc00";

    assertThat(
            bodies(
                write("g\tid\tx\nA\t1\t" + rat + "\nA\t2\ta" + rat + "\n"),
                FIELDS + " --no-quoting"))
        .hasSize(2)
        .allMatch(body -> body.contains(rat));
  }

  @Test
  void checkpointRecordsOnlyThatQuotingIsOff() {
    assertThat(settings(" --quoting"))
        .isEqualTo(settings(""))
        .isNotEqualTo(settings(" --no-quoting"));
  }

  private static SendSettings settings(String option) {
    return SendSettings.of(FileReading.check(REPORT, ORDERS + option).files(), false, "stop");
  }

  private Path write(String content) throws IOException {
    return Files.writeString(folder.resolve("a.csv"), content);
  }
}
