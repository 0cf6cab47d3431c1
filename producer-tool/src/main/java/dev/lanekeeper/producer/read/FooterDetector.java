package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.WhiteSpace;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognizes the footers and totals that database exports and spreadsheets add to a CSV file. A row
 * is skipped only if it is certainly a footer. A row that merely resembles a total is left for the
 * user to delete, because it could be a damaged record. Examines one file. Not thread-safe.
 */
final class FooterDetector {
  private static final String TOTAL_WORDS =
      "((grand|sub|running|closing|opening)[ -]?)?(total|sum)s?"
          + "|gesamt(summe)?|summe|somme|suma|totale|合计|总计|小计|合計|總計";
  private static final Pattern TOTAL_LABEL = Pattern.compile("(?i)`?(" + TOTAL_WORDS + ") ?[:：]?");
  private static final Pattern TOTAL_PREFIX =
      Pattern.compile(
          "(?i)`?("
              + TOTAL_WORDS
              + "|((running|closing|opening)[ -]?)?balances?|saldo)(?![a-z0-9_])");
  private static final Pattern CAPTION_WORD =
      Pattern.compile(
          "(?i)(?<![a-z])(total|sum|count|anzahl)s?(?![a-z])|gesamt|summe|[总總]|合[计計]|笔数");
  private static final Pattern NUMBER = Pattern.compile("`?[-+]?\\p{Sc}?\\d[\\d.,]*");

  /** Matches a line of dashes, or the row count that psql prints below a table. */
  private static final Pattern END_OF_TABLE = Pattern.compile("#?[-=]{4}.*|\\(\\d+ rows?\\)");

  /** Matches a comment that starts with #, or a label followed by a colon. */
  private static final Pattern REMARK = Pattern.compile("#.*|[^\\d:：]+[:：].*");

  private final int headerWidth;

  /** The columns in which some record had no digit. */
  private final BitSet textColumns = new BitSet();

  private long records;
  private boolean afterTable;
  private boolean afterCaptions;

  FooterDetector(CsvRow header) {
    this.headerWidth = header.filledValues().size();
  }

  /** Returns whether a row that is not blank belongs to a footer. May peek at the following row. */
  boolean isFooter(CsvRow row, CsvRowReader following) throws IOException {
    if (afterCaptions) {
      afterCaptions = false;
      return true;
    }
    String label = label(row);
    if (records > 0
        && headerWidth > 1
        && END_OF_TABLE.matcher(label).matches()
        && row.filledValues().size() == 1) {
      afterTable = true;
      return true;
    }
    if (afterTable) {
      int width = row.filledValues().size();
      if (width == 1
          || (width < headerWidth && REMARK.matcher(label).matches() && lacksExpectedDigits(row))) {
        return true;
      }
      afterTable = false;
    }
    afterCaptions =
        areCaptions(row)
            && following.peek().filter(next -> hasNumberForEachCaption(row, next)).isPresent();
    return afterCaptions;
  }

  /** Counts a valid record, and remembers which of its columns contain no digit. */
  void addRecord(CsvRow row) {
    records++;
    for (int column = textColumns.nextClearBit(0);
        column < row.size();
        column = textColumns.nextClearBit(column + 1)) {
      textColumns.set(column, !hasDigit(row.get(column)));
    }
  }

  /** Returns whether the first value of a row is a word such as "Total" and nothing else. */
  static boolean hasTotalLabel(CsvRow row) {
    return TOTAL_LABEL.matcher(label(row)).matches();
  }

  /**
   * Returns whether a row's first non-blank value is in a column in which all records so far have
   * digits, such as a column of dates or amounts.
   */
  boolean beginsInNumericColumn(CsvRow row) {
    return records > 1 && !textColumns.get(row.firstFilledColumn());
  }

  /** Returns whether a row contains digits and begins with a word such as "Total" or "Balance". */
  static boolean resemblesTotal(CsvRow row) {
    return hasDigit(row) && TOTAL_PREFIX.matcher(label(row)).lookingAt();
  }

  /** Returns whether a row is the header of a table of totals, as in the bills of WeChat Pay. */
  private boolean areCaptions(CsvRow row) {
    return !hasDigit(row)
        && lacksExpectedDigits(row)
        && row.values().stream().anyMatch(value -> CAPTION_WORD.matcher(value).find());
  }

  private static boolean hasNumberForEachCaption(CsvRow captions, CsvRow row) {
    List<String> numbers = row.filledValues();
    return numbers.size() == captions.filledValues().size()
        && numbers.stream().allMatch(value -> NUMBER.matcher(value).matches());
  }

  private boolean lacksExpectedDigits(CsvRow row) {
    return row.size() < headerWidth
        || IntStream.range(0, row.size())
            .anyMatch(column -> !textColumns.get(column) && !hasDigit(row.get(column)));
  }

  private static String label(CsvRow row) {
    return WhiteSpace.strip(row.get(row.firstFilledColumn()));
  }

  static boolean hasDigit(CsvRow row) {
    for (String value : row.values()) {
      if (hasDigit(value)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasDigit(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= '0' && text.charAt(i) <= '9') {
        return true;
      }
    }
    return false;
  }
}
