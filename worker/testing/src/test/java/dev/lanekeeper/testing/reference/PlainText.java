package dev.lanekeeper.testing.reference;

/** Converts picocli descriptions to one line of plain text. Stateless. */
final class PlainText {
  private PlainText() {}

  /** Joins the lines and removes line breaks, styles and repeated spaces. */
  static String of(String... lines) {
    return String.join(" ", lines)
        .replace("%n", " ")
        .replaceAll("@\\|\\S+ (.*?)\\|@", "$1")
        .replaceAll("\\s+", " ")
        .strip();
  }
}
