package dev.lanekeeper.benchmark;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/** A Markdown table. Not thread-safe. */
final class Table {
  private final StringBuilder text = new StringBuilder(512);

  /**
   * Creates a table from its column headings, given as one string and separated by {@code " | "}.
   */
  Table(String headings) {
    row(headings);
    text.append("|---".repeat(headings.split("\\|", -1).length)).append("|\n");
  }

  void row(Object... cells) {
    for (Object cell : cells) {
      text.append("| ").append(cell).append(' ');
    }
    text.append("|\n");
  }

  /** Formats values independently of the default locale. */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation would need a library.
  static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  /**
   * Formats the median of the values, followed by their minimum and maximum if these differ.
   * Returns an empty string if there are no values.
   */
  static String spread(String format, Collection<Double> values) {
    if (values.isEmpty()) {
      return "";
    }
    String median = format(format, median(values));
    double min = Collections.min(values);
    double max = Collections.max(values);
    return min == max ? median : format("%s (" + format + " to " + format + ")", median, min, max);
  }

  /** Combines two figures within each round that has both. */
  static List<Double> paired(
      List<Double> first, List<Double> second, DoubleBinaryOperator combination) {
    return IntStream.range(0, Math.min(first.size(), second.size()))
        .mapToObj(round -> combination.applyAsDouble(first.get(round), second.get(round)))
        .toList();
  }

  static double median(Collection<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  /** Returns the lowest value that the given percentage of the values does not exceed. */
  static double percentile(int percent, Collection<Double> values) {
    return values.stream().sorted().toList().get((values.size() * percent - 1) / 100);
  }

  /** Returns the paragraph followed by the table. */
  String below(String paragraph) {
    return paragraph + "\n\n" + text;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
