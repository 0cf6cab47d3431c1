package dev.lanekeeper.producer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.producer.check.CheckResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One small ledger as people, Windows and spreadsheets save it. */
class FileFormatVariantsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      textBlock =
          """
          boolean-case.csv         | line 6: last "TRUE" read as true
          date-separator.csv       | line 2: occurred_at "2026-01-05 09:00:00Z" read as 2026-01-05T09:00:00Z (5 times in all)
          date-separator.jsonl     | line 1: occurred_at "2026-01-05 09:00:00Z" read as 2026-01-05T09:00:00Z (4 times in all)
          excel-unicode-text.csv   | line 1: read with a tab as separator
          exponent.csv             | line 2: amount "1.20050E+03" read as 1200.50 (4 times in all)
          extra-column.csv         | line 1: column 'Remarks' ignored
          header-case.csv          | line 1: column 'OP' read as op
          header-spaces.csv        | line 1: column 'op ' read as op
          header-words.csv         | line 1: column 'Order Id' read as order_id
          metadata-rows.csv        | line 3: 2 lines above the header skipped
          offset-no-colon.csv      | line 2: occurred_at "2026-01-05T09:00:00+0000" read as 2026-01-05T09:00:00Z (5 times in all)
          semicolons.csv           | line 1: read with a semicolon as separator
          sep-line.csv             | line 2: 1 line above the header skipped
          separator-rows.csv       | -
          space-after-separator.csv | line 1: the space after each separator left out
          spaces-only-line.csv     | -
          tabs.csv                 | line 1: read with a tab as separator
          title-rows.csv           | line 3: 2 lines above the header skipped
          trailing-separator.csv   | line 1: column '' ignored
          two-row-header.csv       | line 2: 1 line above the header skipped
          utf16.csv                | -
          utf16.jsonl              | -
          value-spaces.csv         | line 2: currency " EUR " read as EUR
          """)
  void formWithOneMeaningIsReadAndMentionedOnce(String name, String note) {
    Path file = LedgerFiles.ofCase("saved/" + name);
    CheckResult check = LedgerFiles.check(file);

    assertThat(LedgerFiles.problems(file)).isEmpty();
    assertThat(sent(file)).isEqualTo(sent(LedgerFiles.ofCase("saved/" + clean(name))));
    List<String> notes = check.notes().stream().map(n -> n.replace(file + ": ", "")).toList();
    if (note == null) {
      assertThat(notes).isEmpty();
    } else {
      assertThat(notes).contains(note);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cp1252.csv        | the file is not in UTF-8; save it as UTF-8, or name the encoding of all files with --encoding
          decimal-comma.csv | line 2: amount "1200,50": decimal comma; use --number-format comma, which fits all amounts of the file
          total-row.csv     | line 7: looks like a total, not like a record; delete it
          units-row.csv     | line 2: looks like a row of units or types below the header, not like a record; delete it
          """)
  void ambiguousFormIsRefusedWithAFix(String name, String problem) {
    assertThat(LedgerFiles.problems(LedgerFiles.ofCase("saved/" + name)))
        .first()
        .isEqualTo(problem);
  }

  @Test
  void cleanFilesHaveNoNotes() {
    assertThat(LedgerFiles.check(LedgerFiles.ofCase("saved/clean.csv")).notes()).isEmpty();
    assertThat(LedgerFiles.check(LedgerFiles.ofCase("saved/clean.jsonl")).notes()).isEmpty();
  }

  private static String clean(String name) {
    return "clean" + name.substring(name.lastIndexOf('.'));
  }

  private static List<String> sent(Path file) {
    return LedgerFiles.messages(file).stream().map(FileFormatVariantsTest::text).toList();
  }

  private static String text(EventMessage message) {
    return message.dedupKey() + " " + message.properties() + new String(message.body(), UTF_8);
  }
}
