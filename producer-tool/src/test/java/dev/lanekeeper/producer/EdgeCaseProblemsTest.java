package dev.lanekeeper.producer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.producer.check.CheckResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The problems that are reported for malformed and unusual ledger files. */
class EdgeCaseProblemsTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void idsWithControlCharactersOrBlanksOnlyAreRefusedAndAnEmptyNoteIsAbsent() {
    assertThat(problems("ids/control-characters.csv"))
        .containsExactly(
            "line 4: order_id \"SO\\u000914\": control character; leave it out",
            "line 5: order_id \"SO\\u000a15\": control character; leave it out",
            "line 7 (record 5): order_id \"   \": blank; an id has visible characters");
  }

  @Test
  void idsThatDifferByCaseOrSpaceAreDifferentAndLongOnesRefused() {
    assertThat(problems("ids/case-space-and-length.csv"))
        .hasSize(2)
        .allMatch(problem -> problem.endsWith("300 bytes in UTF-8; at most 63"))
        .satisfiesExactly(
            first -> assertThat(first).startsWith("line 5: order_id"),
            second -> assertThat(second).startsWith("line 6: order_id"));
    assertThat(LedgerFiles.check(LedgerFiles.ofCase("ids/case-space-and-length.csv")).orders())
        .isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "empty/no-bytes.csv",
        "empty/header-only.csv",
        "empty/bom-only.csv",
        "empty/blank.jsonl"
      })
  void fileWithoutRecordsIsAnError(String name) {
    assertThat(problems(name)).containsExactly("no records");
  }

  @Test
  void utf16WithAByteOrderMarkIsRead() {
    assertThat(problems("csv/utf16le.csv")).isEmpty();
    assertThat(LedgerFiles.check(LedgerFiles.ofCase("csv/utf16le.csv")).records()).isEqualTo(2);
  }

  @Test
  void emptyRowsAreCountedAndUnevenOnesRefused() {
    assertThat(problems("csv/uneven-rows.csv"))
        .containsExactly(
            "line 4 (record 2): 10 fields where the header has 9; quote a field that holds a comma",
            "line 5 (record 3): 5 fields where the header has 9; write a comma for each empty field");
    assertThat(LedgerFiles.check(LedgerFiles.ofCase("csv/uneven-rows.csv")).blankRows())
        .isEqualTo(2);
  }

  @Test
  void semicolonsAreReadAndTheDecimalCommaIsDeclared() {
    assertThat(problems("csv/semicolons.csv"))
        .containsExactly(
            "line 3: amount \"10,50\": decimal comma; use --number-format comma, which fits all"
                + " amounts of the file");
  }

  @Test
  void repeatedColumnOrKeyIsNamed() {
    assertThat(problems("csv/repeated-column.csv"))
        .containsExactly("line 1: column 'amount' appears twice; leave one out");
    assertThat(problems("json/repeated-key.jsonl"))
        .containsExactly("line 1: key 'amount' appears twice; leave one out");
  }

  @Test
  void lineBreaksWithinAFieldAreKeptAndCounted() {
    assertThat(problems("csv/multiline-field.csv"))
        .containsExactly(
            "line 5 (record 2): amount \"oops\": not a plain decimal; write it like 1234.56");
  }

  @Test
  void unclosedQuoteIsReportedWhereItOpens() {
    assertThat(problems("csv/unclosed-quote.csv"))
        .singleElement()
        .asString()
        .startsWith("line 3: a quote opens here and never closes");
  }

  @Test
  void numberFormatIsDeclaredAndNeverGuessed() {
    assertThat(problems("values/number-formats.csv"))
        .containsExactly(
            "line 4: amount \"1.488,69\": not a plain decimal; write it like 1234.56",
            "line 5: amount \"1,488.69\": not a plain decimal; write it like 1234.56",
            "line 6: amount 31.422: EUR has 2 decimals; correct it where it comes from",
            "line 7: amount \"0,021385479\": decimal comma; write 0.021385479",
            "line 8: amount \"1 000,50\": not a plain decimal; write it like 1234.56",
            "line 9: amount \"1'000.50\": not a plain decimal; write it like 1234.56",
            "line 11: amount \"1,00\": decimal comma; write 1.00");
  }

  @Test
  void exponentsAreRefusedInBothFormatsAndDigitsKept() {
    assertThat(problems("values/exponents.csv"))
        .containsExactly(
            "line 2: amount \"1E+5\": exponent that may hide rounded digits; write 100000 if that is exact",
            "line 3: amount 0.000366: EUR has 2 decimals; correct it where it comes from",
            "line 9: amount \"123456789012345678901234567890.12\": more than 29 digits before the dot; correct it where it comes from");
    assertThat(problems("values/exponents.jsonl"))
        .containsExactly(
            "line 3: amount \"1E+5\": exponent that may hide rounded digits; write 100000 if that is exact",
            "line 8: amount \"123456789012345678901234567890.12\": more than 29 digits before the dot; correct it where it comes from");
  }

  @Test
  void decimalsFitTheCurrency() {
    assertThat(problems("values/currency-decimals.csv"))
        .containsExactly(
            "line 2: amount 1234.99: JPY has no decimals; correct it where it comes from",
            "line 6: amount 1.2345: KWD has 3 decimals; correct it where it comes from",
            "line 7: amount 1.234: EUR has 2 decimals; correct it where it comes from",
            "line 10: currency \"XXQ\": not a code of ISO 4217; write one like EUR",
            "line 11: currency: missing; only a delete goes without");
  }

  @Test
  void lineThatIsNotExactlyOneObjectIsRefused() {
    assertThat(problems("json/truncated.jsonl"))
        .singleElement()
        .asString()
        .startsWith("line 2: the object has no end");
    assertThat(problems("json/array.jsonl")).first().asString().startsWith("line 1: a JSON array");
    assertThat(problems("json/two-on-a-line.jsonl"))
        .singleElement()
        .asString()
        .startsWith("line 1: text after the object");
  }

  @Test
  void timesHaveAnOffsetAndAreCutToMicroseconds() {
    assertThat(problems("values/times.csv"))
        .extracting(problem -> problem.substring(0, problem.indexOf(':')))
        .containsExactly(
            "line 4", "line 5", "line 6", "line 9", "line 10", "line 11", "line 13", "line 14",
            "line 15");
  }

  @Test
  void sequenceIsAWholeNumberFromOneAndNullCountsAsAbsent() {
    assertThat(problems("values/sequences.jsonl"))
        .containsExactly(
            "line 15: seq \"0\": not a whole number from 1; write 1, 2, 3 and so on",
            "line 17: seq \"1.5\": not a whole number from 1; write 1, 2, 3 and so on");
  }

  /** In the order of the lines within an order, orders in the order in which they appear. */
  @Test
  void orderLifecycleIsCheckedWhereTheFilesHoldAllOfIt() {
    Path file = LedgerFiles.ofCase("values/sequences.jsonl");
    assertThat(LedgerFiles.problems(file, LedgerFiles.checkWholeOrders(file)))
        .containsExactly(
            "line 15: seq \"0\": not a whole number from 1; write 1, 2, 3 and so on",
            "line 17: seq \"1.5\": not a whole number from 1; write 1, 2, 3 and so on",
            "line 8: add comes after the end of order 'C-17c', which is seq 2",
            "line 9: delete comes before the create of order 'C-17d'",
            "line 11: creates order 'C-17e' again",
            "line 14: add comes after the end of order 'C-17e', which is seq 4",
            "line 1: modifies a transaction that order 'C-17a' does not have",
            "line 12: modifies a transaction that order 'C-17e' does not have");
  }

  @Test
  void bodyAboveTheByteLimitIsRefusedAndTheNextRecordIsAccepted() throws IOException {
    String record =
        "{\"op\":\"create\",\"order_id\":\"%s\",\"txn_id\":\"t1\",\"seq\":1,"
            + "\"amount\":\"1.00\",\"currency\":\"EUR\",\"note\":\"%s\"}\n";

    Path file =
        LedgerFiles.write(
            folder,
            "large.jsonl",
            record.formatted("SO-19", "z".repeat(4 * 1024 * 1024 + 1))
                + record.formatted("SO-20", "ok"));
    CheckResult check = LedgerFiles.check(file);

    assertThat(LedgerFiles.problems(file))
        .singleElement()
        .asString()
        .matches(
            "line 1: the message has 41943\\d\\d bytes, and the maximum is 4194304; shorten"
                + " the record");
    assertThat(check.without(check.skippedOrders().orElseThrow()).records()).isEqualTo(1);
  }

  @Test
  void wrongEventsOfABatchAreReportedWithTheirNumber() {
    assertThat(problems("json/cloudevents.json"))
        .satisfiesExactly(
            p -> assertThat(p).startsWith("line 53 (record 4): not a valid CloudEvent: Invalid"),
            p ->
                assertThat(p)
                    .endsWith("(record 6): CloudEvent with data and data_base64; keep one"),
            p -> assertThat(p).contains("(record 7): CloudEvent with datacontenttype 'text/csv'"),
            p -> assertThat(p).contains("(record 8): CloudEvent without specversion 1.0"),
            p -> assertThat(p).contains("(record 9): CloudEvent without id, or an empty one"),
            p -> assertThat(p).contains("(record 10): CloudEvent without data"));
    assertThat(LedgerFiles.check(LedgerFiles.ofCase("json/cloudevents.json")).records())
        .isEqualTo(4);
    assertThat(LedgerFiles.check(LedgerFiles.ofCase("json/cloudevents.json")).orders())
        .isEqualTo(2);
  }

  private static List<String> problems(String name) {
    return LedgerFiles.problems(LedgerFiles.ofCase(name));
  }
}
