package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records between the header and the footer of a CSV file. A row with fewer fields than
 * the header is invalid, and is never padded. Not thread-safe.
 */
final class CsvRecordReader implements RecordReader {
  private static final String TOTAL_PROBLEM = "looks like a total, not like a record; delete it";
  private static final Pattern TABLE_BORDER = Pattern.compile("(?=.*-\\+-)[-+]++");

  private final Path file;
  private final Notes notes;
  private final boolean genericData;
  private final Optional<Boolean> quoting;
  private final PreviewReader text;
  private final CsvRowParser parser;
  private final Queue<ParsedRecord> headerProblems = new ArrayDeque<>();
  private final CutDetector cutDetector = new CutDetector();
  private @Nullable Table table;
  private boolean ended;
  private long records;

  /** Whether each record so far has one field more than the header, and that field is empty. */
  private boolean allEndWithSeparator = true;

  /**
   * A file's dialect and header, and the objects that read the rows after the header.
   *
   * @param width the number of fields in a record
   */
  private record Table(
      CsvDialect dialect, CsvRow header, int width, CsvRowReader rows, FooterDetector footer) {

    /**
     * Drops the last column if only the header ends with a separator. The first record decides for
     * the file, so that a later row that has lost a field stays invalid.
     */
    Table fittedTo(CsvRow first) {
      int last = header.size() - 1;
      if (first.size() != last || first.firstFilledColumn() < 0 || !header.get(last).isBlank()) {
        return this;
      }
      CsvRow named =
          new CsvRow(header.line(), header.values().subList(0, last), header.unevenlySpaced());
      return new Table(dialect, header, last, rows, new FooterDetector(named));
    }
  }

  CsvRecordReader(ReadingContext context, Reader reader, CsvRowParser parser) {
    this.file = context.name();
    this.notes = context.notes();
    this.genericData = context.rules().genericData().isPresent();
    this.quoting = context.rules().quoting();
    this.text = new PreviewReader(reader);
    this.parser = parser;
  }

  @Override
  public Optional<ParsedRecord> next() throws IOException {
    try {
      if (table == null && !ended) {
        readHeader();
      }
      if (table == null || ended) {
        return Optional.ofNullable(headerProblems.poll());
      }
      Optional<CsvRow> row = table.rows().next();
      if (row.isEmpty()) {
        cutDetector.finish(text.lastCharacter(), notes);
        return Optional.empty();
      }
      if (records == 0) {
        table = table.fittedTo(row.get());
      }
      ParsedRecord parsed = classify(table, row.get());
      cutDetector.add(row.get(), parsed);
      return Optional.of(parsed);
    } catch (MalformedTextException malformed) {
      ended = true;
      return Optional.of(malformed.toRecord(file));
    }
  }

  private void readHeader() throws IOException {
    CsvDialect dialect = CsvDialect.detect(text, parser, quoting.orElse(true));
    CsvRowReader rows = new CsvRowReader(text, dialect);
    CsvRow header = rows.next().orElse(null);
    if (header == null) {
      ended = true;
      return;
    }
    Position position = Position.ofLine(file, header.line());
    dialect.notes().forEach(note -> notes.addSpelling(position, note, () -> note));
    List<String> problems = parser.readHeader(position, header.values());
    problems.forEach(problem -> headerProblems.add(new ParsedRecord.Invalid(position, problem)));
    ended = !headerProblems.isEmpty();
    table = new Table(dialect, header, header.size(), rows, new FooterDetector(header));
  }

  private ParsedRecord classify(Table table, CsvRow row) throws IOException {
    Position line = Position.ofLine(file, row.line());
    if (row.firstFilledColumn() < 0) {
      return new ParsedRecord.Blank(line);
    }
    noteSwallowedRows(table, row, line);
    if (repeatsHeader(row, table.header())) {
      notes.addSpelling(line, "header", () -> "the header again, skipped");
      return new ParsedRecord.HeaderOrFooter(line);
    }
    if (table.footer().isFooter(row, table.rows())) {
      notes.addExportSpelling(line, "footer", () -> "a line of a footer skipped");
      return new ParsedRecord.HeaderOrFooter(line);
    }
    records++;
    allEndWithSeparator &= row.size() == table.width() + 1 && row.get(table.width()).isBlank();
    // Error messages include the record number only if it cannot be derived from the line number,
    // for example after a record that spans several lines.
    boolean onePerLine = row.line() == table.header().line() + records;
    return parse(
        table, row, onePerLine ? line : new Position(file, row.line(), OptionalLong.of(records)));
  }

  /**
   * Adds a suspicion if a row consists of lines that look like rows themselves. In a file without
   * quoting, a value that starts with a quote swallows all rows up to the next quote.
   */
  private void noteSwallowedRows(Table table, CsvRow row, Position position) {
    if (quoting.isPresent() || !row.spansLines()) {
      return;
    }
    long rows = table.dialect().countLinesOfWidth(row, table.width());
    if (rows > 1) {
      notes.addSuspicion(
          position,
          "quoting",
          () ->
              "a quoted field joins "
                  + rows
                  + " lines that look like whole rows into one record; "
                  + CsvDialect.NO_QUOTING_ADVICE
                  + ", otherwise --quoting");
    }
  }

  private ParsedRecord parse(Table table, CsvRow row, Position position) {
    if (row.size() != table.width()) {
      String advice =
          row.spansLines() && table.dialect().oftenLacksQuoting()
              ? "; " + CsvDialect.NO_QUOTING_ADVICE
              : "";
      return new ParsedRecord.Invalid(position, describeWrongWidth(table, row) + advice);
    }
    if (row.unevenlySpaced()) {
      return new ParsedRecord.Invalid(
          position,
          "a space follows some separators and not all, so it may belong to an id; write it after"
              + " each, or after none");
    }
    ParsedRecord record = parser.parse(position, row);
    if (record instanceof ParsedRecord.Invalid invalid) {
      return new ParsedRecord.Invalid(
          position, explain(row, invalid.problems()), invalid.identity());
    }
    if (genericData && FooterDetector.hasTotalLabel(row)) {
      if (table.footer().beginsInNumericColumn(row)) {
        return new ParsedRecord.Invalid(position, TOTAL_PROBLEM);
      }
      notes.addSuspicion(
          position, "total", () -> "may be a total, not a record; delete the line if it is one");
    }
    table.footer().addRecord(row);
    return record;
  }

  /**
   * Returns the problems to report for an invalid row. If the row looks like a total, or like a row
   * of measurement units below the header, a single message that says so replaces the given
   * problems.
   */
  private List<String> explain(CsvRow row, List<String> problems) {
    if (FooterDetector.hasDigit(row)) {
      return parser.lacksIdentity(row) || FooterDetector.resemblesTotal(row)
          ? List.of(TOTAL_PROBLEM)
          : problems;
    }
    return records == 1 && row.size() > 1
        ? List.of(
            "looks like a row of units or types below the header, not like a record; delete it")
        : problems;
  }

  private String describeWrongWidth(Table table, CsvRow row) {
    if (FooterDetector.resemblesTotal(row)) {
      return TOTAL_PROBLEM;
    }
    if (row.size() == 1 && TABLE_BORDER.matcher(row.get(0)).matches()) {
      return "a table drawn for the screen; export it with psql --csv or mysql --batch";
    }
    String problem = row.size() + " fields where the header has " + table.width() + "; ";
    String separator = table.dialect().separatorName();
    if (row.size() > table.width()) {
      return problem
          + (allEndWithSeparator
              ? "if every row ends with a "
                  + separator
                  + ", end the header with a "
                  + separator
                  + " too. Otherwise, "
              : "")
          + (table.dialect().quoting()
              ? "quote a field that holds a " + separator
              : "with --no-quoting, no field may hold a " + separator);
    }
    // A row with too few fields may be a footer. Suggest padding it with separators only for ledger
    // files, where a padded footer still fails validation. In other files, a padded footer could be
    // sent as a record.
    return problem
        + (genericData
            ? "delete the line if it is a total or a remark, or export the file with all fields"
            : "write a " + separator + " for each empty field");
  }

  /**
   * Returns whether a row repeats the header, as in concatenated files. Ignores a leading byte
   * order mark.
   */
  private static boolean repeatsHeader(CsvRow row, CsvRow header) {
    String first = row.get(0);
    return row.size() == header.size()
        && (first.equals(header.get(0))
            || (first.startsWith("\ufeff") && first.substring(1).equals(header.get(0))))
        && row.values().subList(1, row.size()).equals(header.values().subList(1, row.size()));
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
