package dev.lanekeeper.producer.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Money;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.producer.LedgerFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordReaderTest {
  private static final String DELETE = "{\"op\":\"delete\",\"order_id\":\"A\"";

  @TempDir private Path folder = Path.of("");

  @Test
  void columnsMayAppearInAnyOrder() throws IOException {
    LedgerRecord record =
        record("l.csv", "currency,amount,txn_id,order_id,op\nEUR,1,t1,SO-1,create\n");

    assertThat(record.money()).contains(new Money(BigDecimal.ONE, "EUR"));
    assertThat(record.orderId()).isEqualTo("SO-1");
  }

  @Test
  void everyWrongColumnIsNamed() throws IOException {
    assertThat(problems("l.csv", "op,orderid,txn_id,seq,ammount,price\ncreate,1,t1,1,1,1\n"))
        .containsExactly(
            "1: unknown column 'orderid'; did you mean 'order_id'?",
            "1: unknown column 'ammount'; did you mean 'amount'?",
            "1: column 'order_id' is missing",
            "1: column 'amount' is missing",
            "1: column 'currency' is missing");
  }

  @Test
  void genericDataIsOneProblemThatNamesTheFlags() throws IOException {
    String flags =
        "'replay' sends other data too, with --group-field or --message-group, --id-field, and --type or --type-field";

    assertThat(problems("l.csv", "move,warehouse,article,order_id,amount,note\n1,A,2,3,4,5\n"))
        .containsExactly("1: not a ledger: the first lines have no column 'op'; " + flags);
    String object = "{\"move\":1,\"order_id\":\"A\"}\n";
    assertThat(problems("l.jsonl", "\n" + object.repeat(30)))
        .containsExactly("2: not a ledger: it has no key 'op'; " + flags);
    assertThat(problems("l.json", "[" + object + "," + object + "]"))
        .containsExactly("1: not a ledger: it has no key 'op'; " + flags);
  }

  @Test
  void readingContinuesAfterANonLedgerObject() throws IOException {
    assertThat(
            read(
                "l.jsonl",
                "{\"op\":\"add\"}\n{\"move\":1}\n{\"order_id\":\"A\"}\n{\"Op\":\"add\"}\n"))
        .extracting(parsed -> parsed.position().line())
        .containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void readingContinuesAfterAnUnevenRow() throws IOException {
    assertThat(read("l.csv", LedgerFiles.HEADER + "add\nadd,SO-1,t1,1,1,EUR,,,\n"))
        .satisfiesExactly(
            first -> assertThat(first).isInstanceOf(ParsedRecord.Invalid.class),
            second -> assertThat(second).isInstanceOf(ParsedRecord.Valid.class));
  }

  @Test
  void textAfterAQuoteIsReportedWithItsLine() throws IOException {
    assertThat(problems("l.csv", LedgerFiles.HEADER + "add,\"SO\"1,t1,1,1,EUR,,,\n"))
        .containsExactly("2: text after a closing quote; write a quote within a field twice");
  }

  @Test
  void quoteThatNeverClosesIsBoundedInMemory() throws IOException {
    String rows = "add,SO-1,t1,1,1,EUR,,x,\n".repeat(500_000);

    assertThat(problems("l.csv", LedgerFiles.HEADER + "add,\"SO-1,t1,1,1,EUR,,x,\n" + rows))
        .singleElement()
        .satisfies(problem -> assertThat(problem).startsWith("2: a quote opens here"));
  }

  @Test
  void jsonThatIsNotAFlatObjectIsReported() throws IOException {
    assertThat(
            problems(
                "l.ndjson",
                """
                {"op":"add","curency":1}
                {"op":["add"]}
                "add"
                {"op":"add"
                {"op":"add",}
                {'op':"add"}
                """))
        .satisfiesExactly(
            p -> assertThat(p).isEqualTo("1: unknown key 'curency'; did you mean 'currency'?"),
            p -> assertThat(p).startsWith("2: key 'op' holds an object or array"),
            p -> assertThat(p).startsWith("3: not a JSON object; write one object per line"),
            p -> assertThat(p).startsWith("4: the object has no end"),
            p -> assertThat(p).startsWith("5: invalid JSON: "),
            p -> assertThat(p).startsWith("6: invalid JSON: "));
  }

  @Test
  void nullAndEmptyTextCountAsAbsent() throws IOException {
    LedgerRecord record = record("l.jsonl", DELETE + ",\"seq\":null,\"note\":\"\",\"last\":null}");

    assertThat(record.sequence()).isEmpty();
    assertThat(record.note()).isEmpty();
    assertThat(record.last()).isFalse();
  }

  @Test
  void unknownExtensionMissingFileAndDirectoryAreRefused() throws IOException {
    Path file = Files.createFile(folder.resolve("ledger.txt"));

    assertThatThrownBy(() -> new LedgerFile(file).open())
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("name it .csv or .jsonl");
    assertThatThrownBy(() -> new LedgerFile(folder.resolve("none.csv")).open())
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("there is no such file");
    Path directory = Files.createDirectory(folder.resolve("d.csv"));
    assertThatThrownBy(() -> new LedgerFile(directory).open())
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("not a regular file");
  }

  private LedgerRecord record(String name, String content) throws IOException {
    ParsedRecord parsed = read(name, content).get(0);
    assertThat(parsed).isInstanceOf(ParsedRecord.Valid.class);
    return LedgerRecord.of(((ParsedRecord.Valid) parsed).record());
  }

  private List<ParsedRecord> read(String name, String content) throws IOException {
    return read(LedgerFiles.write(folder, name, content));
  }

  private static List<ParsedRecord> read(Path path) {
    LedgerFile file = new LedgerFile(path);
    List<ParsedRecord> records = new ArrayList<>();
    file.readAll(file.open(), records::add);
    return records;
  }

  private List<String> problems(String name, String content) throws IOException {
    return problems(LedgerFiles.write(folder, name, content));
  }

  private static List<String> problems(Path file) {
    return read(file).stream()
        .filter(ParsedRecord.Invalid.class::isInstance)
        .map(ParsedRecord.Invalid.class::cast)
        .flatMap(
            invalid -> invalid.problems().stream().map(p -> invalid.position().line() + ": " + p))
        .toList();
  }
}
