package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The times of a message group are compared across files and runs. */
class FileOrderTest {
  private static final String CREATE = "create,W-5,p1,100.00,EUR,2026-12-01T09:00:00Z";
  private static final String DECEMBER = "modify,W-5,p1,90.00,EUR,2026-12-31T09:00:00Z";
  private static final String JANUARY = "modify,W-5,p1,75.00,EUR,2027-01-02T09:00:00Z";
  private static final String LATE = "add,W-5,p2,1.00,EUR,2026-12-30T09:00:00Z";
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
    Path third = ledgers.write("02.01.2027.csv", JANUARY, JANUARY.replace("W-5", "X"));

    assertThat(refused(folder, options))
        .contains(second + ": line ", third.toString(), "--keep-file-order");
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

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void oneLateRowIsANoteHoweverTheEarlierRowsAreDivided(boolean areJoined, boolean areSent)
      throws IOException {
    List<String> monday = List.of(CREATE, DECEMBER);
    List<String> tuesday = ofManyOrders(CREATE.replace("2026-12-01", "2027-01-01"));
    List<String> earlier = new ArrayList<>();
    for (List<String> rows :
        areJoined ? List.of(join(monday, tuesday)) : List.of(monday, tuesday)) {
      Path file = write(earlier.size() + ".csv", rows);
      earlier.add(areSent ? "--continue-from=" + ledgers.send(file) : file.toString());
    }
    Path wednesday = write("2.csv", join(ofManyOrders(JANUARY), List.of(LATE)));

    assertThat(accepted(wednesday, String.join(" ", earlier)))
        .contains("2.csv: line 202", "older", "0.csv");
  }

  @Test
  void lateRowAmongNewOrdersOnlyCausesANote() throws IOException {
    ledgers.write("1.csv", CREATE, DECEMBER);
    write("2.csv", join(List.of(LATE), ofManyOrders(CREATE.replace("2026", "2027"))));

    assertThat(accepted(folder, "")).contains("2.csv: line 2", "older");
  }

  @Test
  void refusalOfSalesAfterTheirRefundsNamesBothFiles() throws IOException {
    writeRefundsAndSales();

    assertThat(refused(folder, FIELDS + " --no-sequence"))
        .contains("sales.csv: line 2", "refunds.csv", "--keep-file-order");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--keep-file-order", "--sequence-field=n"})
  void lateSalesPassIfTheOrderIsGiven(String option) throws IOException {
    writeRefundsAndSales();

    assertThat(accepted(folder, FIELDS + " " + option)).doesNotContain("older");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replay", "batch"})
  void lateRecordIsReportedBeforeTheToolConnects(String command) throws IOException {
    ledgers.write("1.csv", CREATE, JANUARY, CREATE.replace("W-5", "X"));
    ledgers.write("2.csv", DECEMBER, JANUARY.replace("W-5", "X"));

    assertThat(DailyLedgers.runWithoutBroker(command, folder).err())
        .containsSubsequence("warning: ", "2.csv: line 2", "older");
  }

  @Test
  void timeThatStandsForUnknownIsNotCompared() throws IOException {
    String unknown = "add,W-5,p2,1.00,EUR,0001-01-01T00:00:00Z";
    ledgers.write("1.csv", DECEMBER, unknown);
    ledgers.write("2.csv", unknown.replace("p2", "p3"));

    assertThat(accepted(folder, "")).doesNotContain("older");
  }

  @Test
  void otherDataIsComparedToo() throws IOException {
    Files.writeString(folder.resolve("1.csv"), "g,id,time,n\nA,a,02.01.2027,1\n");
    Files.writeString(folder.resolve("2.csv"), "g,id,time,n\nA,b,31.12.2026,2\n");

    assertThat(refused(folder, FIELDS)).contains("2.csv: line 2", "1.csv");
    assertThat(accepted(folder, FIELDS + " --sequence-field=n")).doesNotContain("note");
  }

  @Test
  void orderThatDependsOnTheDateFormatOnlyCausesANote() throws IOException {
    Files.writeString(folder.resolve("1.csv"), "g,id,time\nA,a,01/02/2026\n");
    Files.writeString(folder.resolve("2.csv"), "g,id,time\nA,b,02/01/2026\n");

    assertThat(accepted(folder, FIELDS)).contains("older");
    assertThat(accepted(folder, FIELDS + " --date-format=MM/dd/yyyy")).doesNotContain("older");
  }

  /** Writes a refund at 11:00 and a sale for each group, and one more sale after all of them. */
  private void writeRefundsAndSales() throws IOException {
    List<String> refunds = new ArrayList<>(List.of("g,id,time,n"));
    List<String> sales = new ArrayList<>(refunds);
    for (int i = 0; i < 50; i++) {
      refunds.add("o" + i + ",r" + i + ",2026-03-02T11:00:00Z,1");
      sales.add("o" + i + ",s" + i + ",2026-03-02T10:00:00Z,2");
    }
    sales.add("new,s,2026-03-02T13:00:00Z,1");
    Files.write(folder.resolve("refunds.csv"), refunds);
    Files.write(folder.resolve("sales.csv"), sales);
  }

  private Path write(String name, List<String> rows) throws IOException {
    return ledgers.write(name, rows.toArray(String[]::new));
  }

  private static List<String> ofManyOrders(String row) {
    return IntStream.range(0, 200).mapToObj(order -> row.replace("W-5", "N-" + order)).toList();
  }

  private static List<String> join(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
