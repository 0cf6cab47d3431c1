package dev.lanekeeper.benchmark;

import java.util.Collection;
import java.util.Locale;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;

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
    DescriptiveStatistics statistics = statistics(values);
    String median = format(format, statistics.getPercentile(50));
    return statistics.getMin() == statistics.getMax()
        ? median
        : format(
            "%s (" + format + " to " + format + ")",
            median,
            statistics.getMin(),
            statistics.getMax());
  }

  static DescriptiveStatistics statistics(Collection<Double> values) {
    return new DescriptiveStatistics(values.stream().mapToDouble(Double::doubleValue).toArray());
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
