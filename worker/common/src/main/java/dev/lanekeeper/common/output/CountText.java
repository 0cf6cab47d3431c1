package dev.lanekeeper.common.output;

/** Formats numbers with their noun, such as {@code 1 order} and {@code 2 orders}. */
public final class CountText {
  private CountText() {}

  /** Formats a count with a singular noun, to which an "s" is added for the plural. */
  public static String of(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
