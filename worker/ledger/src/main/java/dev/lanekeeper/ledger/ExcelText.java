package dev.lanekeeper.ledger;

/** Unwraps formulas such as {@code ="0042"}, which make Excel keep leading zeros. */
public final class ExcelText {
  private static final String START = "=\"";

  private ExcelText() {}

  static boolean isFormula(String text) {
    return text.startsWith(START)
        && text.length() > START.length() + 1
        && text.indexOf('"', START.length()) == text.length() - 1;
  }

  /** Returns the text inside such a formula, or any other text unchanged. */
  public static String unwrap(String text) {
    return isFormula(text) ? text.substring(START.length(), text.length() - 1) : text;
  }
}
