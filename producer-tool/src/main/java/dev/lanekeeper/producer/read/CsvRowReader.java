package dev.lanekeeper.producer.read;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits CSV text into rows, with one row of lookahead. Syntax errors and exceeded limits become a
 * {@link MalformedTextException}. Not thread-safe.
 */
final class CsvRowReader {
  /**
   * The maximum row length, which exceeds the maximum message size. It also limits how much text is
   * read after an unclosed quote.
   */
  private static final int MAX_ROW_LENGTH = 8 * 1024 * 1024;

  private static final int MAX_COLUMNS = 16_384;
  private static final Pattern STARTING_LINE =
      Pattern.compile("(?:starting at|started in) line (\\d+)");

  private final PreviewReader text;
  private final int linesAbove;
  private final String quotingAdvice;
  private final SeparatorSpaces spaces = new SeparatorSpaces();
  private final Iterator<CsvRecord> records;
  private Optional<CsvRow> lookahead = Optional.empty();

  /** Creates a reader whose first row is the header. */
  CsvRowReader(PreviewReader text, CsvDialect dialect) throws IOException {
    this.text = text;
    this.linesAbove = dialect.linesAbove();
    this.quotingAdvice = dialect.oftenLacksQuoting() ? "; " + CsvDialect.NO_QUOTING_ADVICE : "";
    text.skipLines(linesAbove);
    var handler =
        CsvRecordHandler.builder()
            .maxFields(MAX_COLUMNS)
            .maxFieldSize(MAX_ROW_LENGTH)
            .maxRecordSize(MAX_ROW_LENGTH);
    this.records =
        dialect
            .builder()
            .skipEmptyLines(false)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .allowUnclosedQuote(false)
            .maxBufferSize(MAX_ROW_LENGTH)
            .build((dialect.spaced() ? handler.fieldModifier(spaces) : handler).build(), text)
            .iterator();
  }

  /** Returns the next row, or empty at the end of the text. */
  Optional<CsvRow> next() throws IOException {
    Optional<CsvRow> row = peek();
    lookahead = Optional.empty();
    return row;
  }

  /** Returns the next row without consuming it. */
  Optional<CsvRow> peek() throws IOException {
    try {
      if (lookahead.isEmpty() && records.hasNext()) {
        CsvRecord record = records.next();
        lookahead =
            Optional.of(
                new CsvRow(
                    linesAbove + record.getStartingLineNumber(),
                    record.getFields(),
                    spaces.isUneven()));
      }
      return lookahead;
    } catch (CsvParseException malformed) {
      String message = malformed.getMessage() + " " + malformed.getCause();
      Matcher line = STARTING_LINE.matcher(message);
      throw new MalformedTextException(
          linesAbove + (line.find() ? Long.parseLong(line.group(1)) : 1), describe(message));
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }

  /**
   * Rewrites an error message of the FastCSV library for the user. Inspects the text, because
   * FastCSV has one exception type for all errors.
   */
  private String describe(String message) {
    if (message.contains("Unexpected character")) {
      return "text after a closing quote; write a quote within a field twice" + quotingAdvice;
    }
    if (message.contains("maximum limit of")) {
      return "the row has more than " + MAX_COLUMNS + " fields; write one record per line";
    }
    if (message.contains("Unclosed quote")) {
      return "a quote opens here and never closes; close it, or write it twice within a field"
          + quotingAdvice;
    }
    // If FastCSV's buffer overflowed although no line is long, a field spans many lines, which is
    // only possible after an opening quote.
    boolean quoted =
        message.contains("buffer size") && text.longestLineLength() < MAX_ROW_LENGTH / 2;
    return quoted
        ? "a quote opens here and does not close within "
            + MAX_ROW_LENGTH
            + " characters; close it, or write it twice within a field"
            + quotingAdvice
        : "the row has more than " + MAX_ROW_LENGTH + " characters; shorten it";
  }
}
