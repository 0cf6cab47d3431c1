package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.WhiteSpace;
import java.util.List;

/**
 * The values of one CSV row. Immutable.
 *
 * @param line the line of the file in which the row begins, from 1
 * @param unevenlySpaced whether only some of the separators were followed by a space
 */
record CsvRow(long line, List<String> values, boolean unevenlySpaced) {

  String get(int column) {
    return values.get(column);
  }

  int size() {
    return values.size();
  }

  /** Returns whether a value contains a line break. */
  boolean spansLines() {
    for (String value : values) {
      if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns the first column that is not blank, or -1 if the row is blank. */
  int firstFilledColumn() {
    for (int column = 0; column < size(); column++) {
      if (!WhiteSpace.isBlank(get(column))) {
        return column;
      }
    }
    return -1;
  }

  /** Returns the values that are not blank, without surrounding white space. */
  List<String> filledValues() {
    return values.stream().map(WhiteSpace::strip).filter(value -> !value.isEmpty()).toList();
  }
}
