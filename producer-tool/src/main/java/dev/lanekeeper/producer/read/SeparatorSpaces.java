package dev.lanekeeper.producer.read;

import de.siegmar.fastcsv.reader.FieldModifier;

/** Removes the space after each separator, and detects rows that lack some. Not thread-safe. */
final class SeparatorSpaces implements FieldModifier {
  private long line;
  private boolean with;
  private boolean without;

  @Override
  public String modify(long startingLine, int field, boolean quoted, String text) {
    if (startingLine != line) {
      line = startingLine;
      with = false;
      without = false;
    }
    if (field == 0 || quoted || text.isEmpty()) {
      return text;
    }
    boolean spaced = text.charAt(0) == ' ';
    with |= spaced;
    without |= !spaced;
    return spaced ? text.substring(1) : text;
  }

  /**
   * Returns whether only some separators of the last row had a space, which may then be part of an
   * id.
   */
  boolean isUneven() {
    return with && without;
  }
}
