package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.LedgerFiles.ofCase;
import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.bodies;
import static dev.lanekeeper.producer.cli.FileReading.keys;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.producer.check.CheckedRecords;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Booleans, missing values and numbers as database clients and data frames write them. */
class DatabaseExportsTest {
  private static final String FIELDS = "--group-field=g --id-field=id --type=t";
  private static final String HEADER =
      "op,order_id,txn_id,seq,amount,currency,occurred_at,note,last\n";

  @TempDir private Path folder = Path.of("");

  @Test
  void outputOfPsqlIsRead() {
    assertThat(bodies(ofCase("exports/psql.csv"), ""))
        .map(body -> body.contains("\"last\":true"))
        .containsExactly(false, false, false, true);
  }

  @ParameterizedTest
  @CsvSource({"NULL, 0, 1", "\\N, f, t"})
  void markersGiveTheMessagesOfACleanFile(String missing, String no, String yes)
      throws IOException {
    String rows = HEADER + "create,A,t1,1,5,EUR,?,?,%s\ndelete,A,?,2,?,?,?,?,%s\n";
    Path export = write("a.csv", rows.replace("?", missing).formatted(no, yes).replace(',', '\t'));
    Path clean = write("b.csv", rows.replace("?", "").formatted(false, true));
    assertThat(bodies(export, "")).isEqualTo(bodies(clean, ""));
  }

  @Test
  void nullStaysTextWithAWarningIfTheRecordIsValidWithIt() {
    Path file = ofCase("exports/mysql-null-order.csv");
    assertThat(accepted(file, "")).contains("line 5: order_id \"NULL\" looks like a missing value");
    assertThat(keys(file, "")).contains("NULL 1");
    assertThat(bodies(file, "").get(0)).contains("\"note\":\"NULL\"");
    assertThat(accepted(file, "--nulls=keep")).doesNotContain("NULL");
    assertThat(refused(file, "--nulls=remove")).contains("line 5: order_id: missing");
  }

  @Test
  void nullInGenericDataFollowsTheOption() throws IOException {
    assertThat(accepted(write("a.csv", "g,id\nNULL,1\n"), FIELDS))
        .contains("g \"NULL\" looks like");
    Path file = write("a.csv", "g,id,x\nA,1,NULL\n");
    assertThat(bodies(file, FIELDS).get(0)).endsWith("\"x\":\"NULL\"}");
    assertThat(bodies(file, FIELDS + " --nulls=remove").get(0)).endsWith("\"x\":null}");
  }

  @Test
  void tableForTheScreenIsRefusedWithTheRightCommand() throws IOException {
    assertThat(refused(write("a.csv", " g | id\n---+---\n A | 1\n(1 row)\n"), FIELDS))
        .contains("psql --csv");
  }

  @Test
  void longLineThatAlmostIsATableBorderIsRefusedQuickly() throws IOException {
    Path file = write("a.csv", "g,id\nA,1\n" + "-+".repeat(200_000) + "x\nA,2\n");

    assertThat(assertTimeoutPreemptively(Duration.ofSeconds(30), () -> refused(file, FIELDS)))
        .contains("1 fields where the header has 2");
  }

  @Test
  void sequenceMayHaveAZeroFraction() throws IOException {
    assertThat(keys(write("a.csv", HEADER + "delete,A,,2.0,,,,,\n"), "")).containsExactly("A 2");
    assertThat(keys(write("a.jsonl", "{\"op\":\"delete\",\"order_id\":\"A\",\"seq\":2.0}"), ""))
        .containsExactly("A 2");
  }

  @Test
  void sequenceMayHaveLeadingZerosWhichItsIdKeeps() {
    String fields =
        "--group-field=account --id-field=number --sequence-field=number --type=bank.v1";
    List<Long> sequences = new ArrayList<>();
    Path file = ofCase("exports/padded.csv");

    assertThat(keys(file, fields)).hasSize(3).startsWith("giro 000000000000004711");
    CheckedRecords.forEach(
        FileReading.check(file, fields).files(), (_, _, sequence) -> sequences.add(sequence));
    assertThat(sequences).containsExactly(4711L, 4712L, 4713L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5", "0.0", "1.000", "000"})
  void sequenceThatIsNotClearlyWholeIsRefused(String sequence) throws IOException {
    assertThat(refused(write("a.csv", HEADER + "delete,A,," + sequence + ",,,,,\n"), ""))
        .contains("not a whole number");
  }

  /** The checkpoint's record 0 is order B. Resuming from it would lose order A. */
  @Test
  void checkpointThatSkippedANowValidRecordIsRefused() throws IOException {
    Path file = write("a.csv", HEADER + "create,A,t1,1.0,5,EUR,,,\ncreate,B,t1,1,5,EUR,,,\n");
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String endpoints = "127.0.0.1:" + proxy.getLocalPort();
      write(
          "a.csv.ledger.checkpoint",
          """
          {"version":2,"endpoints":"%s","topic":"ledger","files":[{"file":"a.csv","sha256":"%s"}],\
          "settings":{"--encoding":"UTF-8","--input-format":"csv","--number-format":"dot",\
          "--on-error":"skip-order","--whole-orders":"false"}}
          {"from":0,"to":0}
          """
              .formatted(endpoints, Fingerprint.of(null, Files.readAllBytes(file))));

      ToolRun run = ToolRun.run("replay", "--endpoints", endpoints, "--on-error=skip-order", file);

      assertThat(run.exitCode()).isEqualTo(78);
      assertThat(run.err()).contains("reading rules", "delete the checkpoint");
    }
  }

  private Path write(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }
}
