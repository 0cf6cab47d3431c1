package dev.lanekeeper.producer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.producer.cli.ToolRun;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unambiguous spellings are read, and ambiguous ones are refused. */
class InputNormalizationTest {
  private static final String HEADER = "op,order_id,txn_id,seq,amount,currency\n";

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void byteOrderMarkDecidesTheEncoding(String encoding) throws IOException {
    String text = "\ufeff" + HEADER + "create,Ä,t1,1,1,EUR\n";
    Path file = Files.write(folder.resolve("l.csv"), text.getBytes(Charset.forName(encoding)));

    assertThat(LedgerFiles.messages(file))
        .extracting(EventMessage::messageGroup)
        .containsExactly("Ä");
  }

  @Test
  void byteOrderMarkOverridesTheDeclaredEncoding() throws IOException {
    Path file = write("l.csv", "\ufeff" + HEADER + "create,Ä,t1,1,1,EUR\n");

    assertThat(receipts("--encoding", "windows-1252", file)).contains("\"group\":\"Ä\"");
  }

  /** A wrong encoding with one byte per character reads any file, and changes its letters. */
  @Test
  void otherEncodingIsRefusedWithoutAGuess() throws IOException {
    String text = HEADER + "create,Łódź,t1,1,1,PLN\n";
    Path file = Files.writeString(folder.resolve("l.csv"), text, Charset.forName("windows-1250"));

    assertThat(LedgerFiles.problems(file))
        .containsExactly(
            "the file is not in UTF-8; save it as UTF-8, or name the encoding of all files with --encoding");
    assertThat(receipts("--encoding", "windows-1250", file)).contains("\"group\":\"Łódź\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32BE"})
  void wideEncodingWithoutAMarkMustBeDeclared(String encoding) throws IOException {
    String text = HEADER + "create,A,t1,1,1,EUR\n";
    Path file = Files.writeString(folder.resolve("l.csv"), text, Charset.forName(encoding));

    assertThat(LedgerFiles.problems(file)).singleElement().asString().endsWith("--encoding");
    assertThat(receipts("--encoding", encoding, file)).contains("\"group\":\"A\"");
  }

  @Test
  void badBytesAfterAMarkAreNotBlamedOnTheDeclaredEncoding() throws IOException {
    byte[] cut = {(byte) 0xFF, (byte) 0xFE, 'o', 0, 'p'};

    assertThat(LedgerFiles.problems(Files.write(folder.resolve("l.csv"), cut)))
        .containsExactly(
            "the file has the byte order mark of UTF-16LE, but also bytes that are not UTF-16LE;"
                + " copy or export it again");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PK\u0003\u0004....[Content_Types].xml | an Excel workbook (.xlsx)
          \u00d0\u00cf\u0011\u00e0              | an Excel workbook (.xls)
          %PDF-1.7                              | a PDF
          <!DOCTYPE html><html>                 | an HTML page
          """)
  void binaryFileIsReported(String head, String name) throws IOException {
    Path file = Files.write(folder.resolve("l.csv"), head.getBytes(ISO_8859_1));

    assertThat(LedgerFiles.problems(file))
        .first()
        .asString()
        .startsWith("line 1: " + name)
        .contains("as CSV");
  }

  @ParameterizedTest
  @CsvSource({"sequence, seq", "curency, currency", "ammount, amount"})
  void nameThatResemblesAFieldIsRefused(String typo, String meant) throws IOException {
    Path csv = write("l.csv", HEADER.replace("\n", "," + typo + "\n") + "create,A,t1,1,1,EUR,1\n");
    Path json = write("l.jsonl", "{\"op\":\"create\",\"order_id\":\"A\",\"" + typo + "\":1}\n");

    assertThat(LedgerFiles.problems(csv))
        .contains("line 1: unknown column '" + typo + "'; did you mean '" + meant + "'?");
    assertThat(LedgerFiles.problems(json))
        .contains("line 1: unknown key '" + typo + "'; did you mean '" + meant + "'?");
  }

  @Test
  void idThatIsProtectedForExcelIsReadWithItsZeros() throws IOException {
    Path file = write("l.csv", HEADER + "create,=\"0042\",t1,1,1,EUR\ncreate,'0042,t1,1,1,EUR\n");

    assertThat(LedgerFiles.messages(file))
        .extracting(EventMessage::messageGroup)
        .containsExactly("0042", "'0042");
    assertThat(LedgerFiles.check(file).notes())
        .containsExactly(file + ": line 2: order_id \"=\"0042\"\" read as 0042");
  }

  @Test
  void spacesInIdsAreKeptUnlessOtherValuesArePaddedToo() throws IOException {
    Path ids = write("ids.csv", HEADER + "create, A,t1,1,1,EUR\n");
    Path all = write("all.csv", HEADER + "create, A, t1, 1, 1, EUR\n");

    assertThat(LedgerFiles.messages(ids))
        .extracting(EventMessage::messageGroup)
        .containsExactly(" A");
    assertThat(LedgerFiles.problems(all))
        .first()
        .asString()
        .startsWith("line 2: order_id \" A\": with its spaces or \"A\"")
        .endsWith("add --id-spaces keep or remove");
    assertThat(receipts("--id-spaces", "remove", all)).contains("\"group\":\"A\"");
    assertThat(receipts("--id-spaces", "keep", all)).contains("\"group\":\" A\"");
  }

  @Test
  void spaceAfterOnlySomeSeparatorsIsRefused() throws IOException {
    Path file = write("l.csv", "op, order_id, txn_id, amount, currency\ncreate, A,t1, 1, EUR\n");

    assertThat(LedgerFiles.problems(file))
        .first()
        .asString()
        .startsWith("line 2: a space follows some separators and not all");
  }

  @Test
  void strictAcceptsOnlyCleanFiles() throws IOException {
    try (Stream<Path> files = Files.list(LedgerFiles.ofCase("saved"))) {
      for (Path file : files.toList()) {
        String name = String.valueOf(file.getFileName());
        boolean clean = name.startsWith("clean") || name.startsWith("utf16");
        assertThat(ToolRun.run("validate", "--strict", file).exitCode())
            .as(name)
            .isEqualTo(clean ? 0 : 65);
      }
    }
  }

  @Test
  void balancesAndReplayReportTheDetectedSeparator() {
    Path file = LedgerFiles.ofCase("saved/semicolons.csv");
    String note = file + ": line 1: read with a semicolon as separator";

    assertThat(ToolRun.run("balances", file).err()).isEqualTo("note: " + note + "\n");
    assertThat(ToolRun.run("replay", "--dry-run", file).out()).contains(note);
    assertThat(ToolRun.run("replay", "--dry-run", "--output=json", file).out()).contains("notes");
  }

  @Test
  void columnsOfGenericDataAreMatchedIgnoringCase() throws IOException {
    Path file = write("l.csv", "Stock report;\n\nWarehouse ;MOVE;n;kg\nA;=\"01\";1;5\n");
    List<String> names = List.of("--group-field=warehouse", "--id-field=move", "--type=stock");

    assertThat(receipts(names, "--sequence-field=n", file)).contains("\"id\":\"01\"");
  }

  private String receipts(Object... arguments) throws IOException {
    Path receipts = folder.resolve("receipts.jsonl");
    ToolRun run =
        ToolRun.run(
            "replay",
            "--dry-run",
            "--receipts",
            receipts,
            List.of(arguments).stream()
                .flatMap(one -> one instanceof List<?> several ? several.stream() : Stream.of(one))
                .toList());
    assertThat(run.exitCode()).as(run.err()).isZero();
    return Files.readString(receipts, UTF_8);
  }

  private Path write(String name, String content) throws IOException {
    return LedgerFiles.write(folder, name, content);
  }
}
