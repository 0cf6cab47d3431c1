package dev.lanekeeper.producer.read;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvReader.CsvReaderBuilder;
import dev.lanekeeper.common.output.CountText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The layout of a CSV file, detected from its header line. The layout only affects how the text is
 * split into rows of values. Immutable.
 *
 * @param linesAbove the number of lines above the header
 * @param separator the field separator
 * @param spaced whether a space follows each separator, also in the header
 * @param quoting whether double quotes enclose fields
 */
record CsvDialect(int linesAbove, char separator, boolean spaced, boolean quoting) {
  /** The number of lines that are searched for the header. */
  static final int MAX_HEADER_LINE = 200;

  static final String NO_QUOTING_ADVICE =
      "if quotes are ordinary characters in this file, add --no-quoting";

  /**
   * The quote character that turns quoting off, for which FastCSV has no setting. A quote only
   * counts at the start of a field, and decoded text never has a low surrogate there.
   */
  private static final char NO_QUOTE = Character.MIN_LOW_SURROGATE;

  private static final char COMMA = ',';
  private static final List<Character> SEPARATORS = List.of(COMMA, ';', '\t', '|');
  private static final Pattern DECLARATION = Pattern.compile("\"?sep=([^\"\\w])\"?[,;\t| ]*");

  /** Detects the dialect from the first lines of a file. */
  static CsvDialect detect(PreviewReader text, CsvRowParser parser, boolean quoting)
      throws IOException {
    List<Character> separators = SEPARATORS;
    List<String> lines = text.previewLines(MAX_HEADER_LINE);
    CsvDialect bestMatch = new CsvDialect(0, COMMA, false, quoting);
    long bestScore = 0;
    for (int i = 0; i < lines.size(); i++) {
      Matcher declaration = DECLARATION.matcher(lines.get(i));
      if (i == 0 && declaration.matches()) {
        separators = List.of(declaration.group(1).charAt(0));
      }
      for (char separator : separators) {
        List<String> names = split(lines.get(i), separator, quoting);
        CsvDialect dialect = new CsvDialect(i, separator, isSpaced(names, parser), quoting);
        if (parser.isHeader(names)) {
          return dialect;
        }
        long score = parser.countKnownNames(names);
        if (score > bestScore) {
          bestScore = score;
          bestMatch = dialect;
        }
      }
    }
    return bestMatch; // No valid header. CsvRowParser later reports the missing columns.
  }

  @SuppressWarnings("removal") // A line above the header may have any quotes.
  private static List<String> split(String line, char separator, boolean quoting) {
    try {
      return line.isEmpty()
          ? List.of()
          : new CsvDialect(0, separator, false, quoting)
              .builder()
              .allowExtraCharsAfterClosingQuote(true)
              .allowUnclosedQuote(true)
              .ofSingleCsvRecord(line)
              .getFields();
    } catch (CsvParseException tooManyFields) {
      // The line has too many fields. This error is reported later, when the line is read as a row.
      return List.of();
    }
  }

  /** Returns whether each separator is followed by a space that is not part of a column name. */
  private static boolean isSpaced(List<String> names, CsvRowParser parser) {
    return names.size() > 1
        && names.stream().skip(1).allMatch(name -> name.startsWith(" "))
        && !parser.isExactHeader(names);
  }

  CsvReaderBuilder builder() {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .quoteCharacter(quoting ? '"' : NO_QUOTE)
        .trimWhitespacesAroundQuotes(spaced);
  }

  /** Returns whether files with this separator are often written without quoting. */
  boolean oftenLacksQuoting() {
    return separator != COMMA;
  }

  /**
   * Returns how many of a row's lines would have the given number of fields if each were a row of
   * its own.
   */
  long countLinesOfWidth(CsvRow row, int fields) {
    return String.join(String.valueOf(separator), row.values())
        .lines()
        .filter(
            line -> line.chars().filter(character -> character == separator).count() == fields - 1)
        .count();
  }

  String separatorName() {
    return switch (separator) {
      case COMMA -> "comma";
      case ';' -> "semicolon";
      case '\t' -> "tab";
      default -> "'" + separator + "'";
    };
  }

  /** Returns one note for each deviation from RFC 4180. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (linesAbove > 0) {
      notes.add(CountText.of(linesAbove, "line") + " above the header skipped");
    }
    if (separator != COMMA) {
      notes.add("read with a " + separatorName() + " as separator");
    }
    if (spaced) {
      notes.add("the space after each separator left out");
    }
    return notes;
  }
}
