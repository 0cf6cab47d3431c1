package dev.lanekeeper.producer.read;

import de.siegmar.fastcsv.reader.FieldModifier;

/**
 * Removes the space after each CSV field separator, and detects rows in which only some separators
 * are followed by a space. Not thread-safe.
 */
final class SeparatorSpaces implements FieldModifier {
  private long line;
  private boolean sawSpace;
  private boolean sawMissingSpace;

  @Override
  public String modify(long startingLine, int field, boolean quoted, String text) {
    if (startingLine != line) {
      line = startingLine;
      sawSpace = false;
      sawMissingSpace = false;
    }
    if (field == 0 || quoted || text.isEmpty()) {
      return text;
    }
    boolean spaced = text.charAt(0) == ' ';
    sawSpace |= spaced;
    sawMissingSpace |= !spaced;
    return spaced ? text.substring(1) : text;
  }

  /**
   * Returns whether only some separators of the last row were followed by a space. In that case, a
   * removed space may have been part of a value, such as an id.
   */
  boolean isUneven() {
    return sawSpace && sawMissingSpace;
  }
}
