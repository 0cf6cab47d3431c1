package dev.lanekeeper.testing.reference;

import dev.lanekeeper.program.ExitCode;

/** Formats the exit codes of all programs as Markdown. Stateless. */
public final class ExitCodeTable {
  private ExitCodeTable() {}

  /** Returns a row for each code, and for the two signals that end a program at once. */
  public static String text() {
    MarkdownTable table = new MarkdownTable("exit code", "meaning");
    for (ExitCode code : ExitCode.values()) {
      table.row("`" + code.code() + "`", code.meaning());
    }
    return table
        .row("`130`, `143`", "A second SIGINT or SIGTERM ended the program at once.")
        .toString();
  }
}
