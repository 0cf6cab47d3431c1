package dev.lanekeeper.producer.check;

import static dev.lanekeeper.producer.check.GenericDataTest.STOCK;
import static dev.lanekeeper.producer.check.GenericDataTest.check;
import static dev.lanekeeper.producer.check.GenericDataTest.typedBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.TestMappings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The problems that are reported for generic data. */
class GenericDataProblemsTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void everyFieldOfAGroupIsChecked() throws IOException {
    FieldMapping names = TestMappings.of("x,y", "id", Optional.empty(), "t");
    String half = "h".repeat(32);

    assertThat(problems(names, write("1.csv", "x,id\n1,2\n")))
        .containsExactly("line 1: column 'y' is missing; did you mean 'x'?");
    assertThat(
            problems(names, write("2.csv", "x,y,id\n,2,3\n1, ,4\n" + half + "," + half + ",5\n")))
        .satisfiesExactly(
            p -> assertThat(p).startsWith("line 2: field 'x': missing or empty"),
            p -> assertThat(p).startsWith("line 3: field 'y' \" \": blank"),
            p ->
                assertThat(p)
                    .startsWith("line 4: message group of 'x' and 'y' \"hhh")
                    .endsWith("65 bytes in UTF-8; at most 63"));
  }

  @Test
  void typeOfEachRecordIsChecked() throws IOException {
    Path file = write("l.csv", "kind,warehouse,move\n,A,1\na|b,A,2\n c,A,3\n");

    assertThat(problems(typedBy("kind", Optional.of("stock")), file))
        .containsExactly(
            "line 2: field 'kind': missing or empty; every record has it",
            "line 3: field 'kind' \"a|b\": with |, which separates tags; write another character",
            "line 4: field 'kind' \" c\": white space around it; write \"c\"");
    assertThat(problems(typedBy("kid", Optional.empty()), file))
        .containsExactly("line 1: column 'kid' is missing; did you mean 'kind'?");
  }

  @Test
  void everyFieldIsChecked() throws IOException {
    Path file =
        write(
            "l.jsonl",
            "{\"warehouse\":\"A\",\"n\":1}\n{\"warehouse\":\"A\",\"move\":\"\",\"n\":2}\n"
                + "{\"warehouse\":null,\"move\":\"3\",\"n\":3}\n"
                + "{\"warehouse\":{\"x\":1},\"move\":\"4\",\"n\":4}\n"
                + "{\"warehouse\":\"A\",\"move\":\"5\",\"n\":1.5}\n"
                + "{\"warehouse\":\"A\",\"move\":\"6\",\"n\":0}\n"
                + "{\"warehouse\":\""
                + "g".repeat(64)
                + "\",\"move\":\"7\",\"n\":7}\n"
                + "{\"warehouse\":\"A\",\"move\":\""
                + "m".repeat(251)
                + "\",\"n\":8}\n"
                + "{\"warehouse\":\"A\\t\",\"move\":\"9\",\"n\":9}\n"
                + "[1]\n{\"move\":1,\"move\":2}\n{\"move\":1\n");

    assertThat(problems(STOCK, file))
        .satisfiesExactly(
            p ->
                assertThat(p)
                    .isEqualTo("line 1: field 'move': missing or empty; every record has it"),
            p ->
                assertThat(p)
                    .isEqualTo("line 2: field 'move': missing or empty; every record has it"),
            p -> assertThat(p).startsWith("line 3: field 'warehouse': missing or empty"),
            p ->
                assertThat(p)
                    .isEqualTo("line 4: field 'warehouse': write a text or a whole number"),
            p -> assertThat(p).startsWith("line 5: field 'n' \"1.5\": not a whole number"),
            p -> assertThat(p).startsWith("line 6: field 'n' \"0\": not a whole number from 1"),
            p -> assertThat(p).endsWith("64 bytes in UTF-8; at most 63"),
            p -> assertThat(p).endsWith("251 bytes in UTF-8; at most 250"),
            p ->
                assertThat(p)
                    .startsWith("line 9: field 'warehouse' \"A\\u0009\": control character"),
            p -> assertThat(p).isEqualTo("line 10: a JSON array; write one object per line"),
            p -> assertThat(p).isEqualTo("line 11: key 'move' appears twice; leave one out"),
            p -> assertThat(p).startsWith("line 12: the object has no end"));
  }

  @Test
  void columnsAreCheckedInTheHeader() throws IOException {
    assertThat(problems(STOCK, write("l.csv", "warehous,move,n,n\nA,1,1,1\n")))
        .containsExactly(
            "line 1: column 'n' appears twice; name one of them differently",
            "line 1: column 'warehouse' is missing; did you mean 'warehous'?");
  }

  @Test
  void missingColumnIsNamedWhateverTheSeparator() throws IOException {
    assertThat(problems(STOCK, write("l.csv", "warehouse;mov;n\nA;1;1\n")))
        .containsExactly("line 1: column 'move' is missing; did you mean 'mov'?");
  }

  @Test
  void sequenceRisesWithinAGroup() throws IOException {
    Path file = write("l.csv", "n,warehouse,move\n5,A,1\n3,B,2\n5,A,3\n4,A,4\n6,A,5\n");

    assertThat(problems(STOCK, file))
        .containsExactly(
            "line 4: sequence 5 of group 'A' comes after 5; sequence numbers must increase",
            "line 5: sequence 4 of group 'A' comes after 5; sequence numbers must increase");
  }

  @Test
  void idBelongsToOneRecordOnly() throws IOException {
    Path first = write("1.csv", "n,warehouse,move\n1,A,x\n1,B,y\n");
    Path second = write("2.csv", "n,warehouse,move\n2,A,z\n2,B,x\n");

    CheckResult check = check(STOCK, first, second);
    assertThat(check.problems())
        .containsExactly(
            second
                + ": line 3: another record has the same id ("
                + first
                + ": line 2); give each record its own, or name several fields in --id-field");
    assertThat(check.skippedOrders().orElseThrow().firstSkipped()).containsOnlyKeys("B");
  }

  /** Read as generic data, lines 3 to 6 repeat the id of line 2. */
  @Test
  void repeatedIdsAreFound() {
    FieldMapping names = TestMappings.of("order_id", "txn_id", Optional.of("seq"), "hoard.v1");
    List<String> problems = problems(names, LedgerFiles.ofCase("ids/repeated.jsonl"));

    assertThat(problems).hasSize(4).allMatch(p -> p.contains("sequence 2 of group 'H-1'"));
  }

  @Test
  void problemsInAnArrayNameLineAndRecord() throws IOException {
    Path file =
        write(
            "l.json",
            """
            [
              {"warehouse": "A", "move": 1, "n": 1},
              {"warehouse": "A",
               "n": 2},
              {"move": 1, "move": 2},
              7,
              {"warehouse": "A", "move": 3, "n": 3}
            ] x
            """);
    assertThat(problems(STOCK, file))
        .satisfiesExactly(
            p ->
                assertThat(p)
                    .isEqualTo(
                        "line 3 (record 2): field 'move': missing or empty; every record has it"),
            p ->
                assertThat(p)
                    .isEqualTo("line 5 (record 3): key 'move' appears twice; leave one out"),
            p -> assertThat(p).startsWith("line 6 (record 4): not a JSON object"),
            p -> assertThat(p).startsWith("line 8: invalid JSON"));
  }

  private static List<String> problems(FieldMapping names, Path file) {
    return LedgerFiles.problems(file, check(names, file));
  }

  private Path write(String name, String content) throws IOException {
    return LedgerFiles.write(folder, name, content);
  }
}
