package dev.lanekeeper.testing.reference;

import java.util.Collections;

/** A table in Markdown. Not thread-safe. */
public final class MarkdownTable {
  private final StringBuilder text = new StringBuilder();

  /** Begins a table with its column names. */
  public MarkdownTable(String... columns) {
    row(columns);
    text.append("|").append(String.join("", Collections.nCopies(columns.length, "---|")));
    text.append("\n");
  }

  /** Adds a row; a cell is Markdown on one line. */
  public MarkdownTable row(String... cells) {
    text.append("|");
    for (String cell : cells) {
      text.append(" ").append(cell.replace("|", "\\|")).append(cell.isEmpty() ? "|" : " |");
    }
    text.append("\n");
    return this;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
