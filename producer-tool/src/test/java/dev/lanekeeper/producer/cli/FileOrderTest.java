package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times of a message group are compared across files and runs. */
class FileOrderTest {
  private static final String CREATE = "create,W-5,p1,100.00,EUR,2026-12-01T09:00:00Z";
  private static final String DECEMBER = "modify,W-5,p1,90.00,EUR,2026-12-31T09:00:00Z";
  private static final String JANUARY = "modify,W-5,p1,75.00,EUR,2027-01-02T09:00:00Z";
  private static final String FIELDS = "--group-field=g --id-field=id --type=t";

  private final Path folder;
  private final DailyLedgers ledgers;

  FileOrderTest(@TempDir Path folder) {
    this.folder = folder;
    this.ledgers = new DailyLedgers(folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--strict --whole-orders", "--newest-first", "--no-newest-first"})
  void filesNamedWithTheDayFirstAreRefused(String options) throws IOException {
    Path first = ledgers.write("01.12.2026.csv", CREATE, CREATE.replace("W-5", "X"));
    Path second = ledgers.write("31.12.2026.csv", DECEMBER, DECEMBER.replace("W-5", "X"));
    Path third = ledgers.write("02.01.2027.csv", JANUARY);

    assertThat(refused(folder, options))
        .contains(second + ": line 2", third.toString(), "--keep-file-order");
    assertThat(accepted(folder, options + " --keep-file-order")).doesNotContain("note");
    assertThat(accepted(third, options + " " + first + " " + second)).doesNotContain("note");
  }

  @Test
  void fileThatIsOlderThanTheReceiptsIsRefused() throws IOException {
    Path receipts = ledgers.send(ledgers.write("sent.csv", CREATE, JANUARY));

    assertThat(refused(ledgers.write("late.csv", DECEMBER), "--continue-from=" + receipts))
        .contains("late.csv: line 2", receipts.toString());
  }

  @Test
  void singleLateRecordOnlyCausesANote() throws IOException {
    ledgers.write("1.csv", CREATE, JANUARY, CREATE.replace("W-5", "X"));
    ledgers.write("2.csv", DECEMBER, JANUARY.replace("W-5", "X"));

    assertThat(accepted(folder, "")).contains("2.csv: line 2", "1.csv");
  }

  @Test
  void otherDataIsComparedToo() throws IOException {
    Files.writeString(folder.resolve("1.csv"), "g,id,time,n\nA,a,02.01.2027,1\n");
    Files.writeString(folder.resolve("2.csv"), "g,id,time,n\nA,b,31.12.2026,2\n");

    assertThat(refused(folder, FIELDS)).contains("2.csv: line 2", "1.csv");
    assertThat(accepted(folder, FIELDS + " --sequence-field=n")).doesNotContain("note");
  }

  @Test
  void anotherTimeThatRisesConfirmsTheOrder() throws IOException {
    Files.writeString(folder.resolve("1.csv"), "g,id,due,time\nA,a,2027-05-01,2026-12-30\n");
    Files.writeString(folder.resolve("2.csv"), "g,id,due,time\nA,b,2027-04-01,2026-12-31\n");

    assertThat(accepted(folder, FIELDS)).doesNotContain("older");
  }

  @Test
  void orderThatDependsOnTheDateFormatOnlyCausesANote() throws IOException {
    Files.writeString(folder.resolve("1.csv"), "g,id,time\nA,a,01/02/2026\n");
    Files.writeString(folder.resolve("2.csv"), "g,id,time\nA,b,02/01/2026\n");

    assertThat(accepted(folder, FIELDS)).contains("older");
    assertThat(accepted(folder, FIELDS + " --date-format=MM/dd/yyyy")).doesNotContain("older");
  }
}
