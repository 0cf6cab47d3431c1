package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.consumer.Subject;

/**
 * Draws an SVG bar chart of the throughput of each consumer in one benchmark scenario, relative to
 * the hand-written listener, which a dashed line marks. Stateless.
 */
final class RatioChart {
  private static final int ROW_HEIGHT = 30;
  private static final int TOP = 62;
  private static final int LEFT = 270;
  private static final int BASELINE_WIDTH = 220;

  private RatioChart() {}

  static String of(ComparisonResult result) {
    StringBuilder bars = new StringBuilder();
    int y = TOP;
    for (Subject subject : result.comparableSubjects()) {
      bars.append(bar(result, subject, y));
      y += ROW_HEIGHT;
    }
    String baseline =
        format(
            """
        <line x1="%1$d" y1="%2$d" x2="%1$d" y2="%3$d" stroke-dasharray="4 3"/>
        """,
            LEFT + BASELINE_WIDTH, TOP - 8, y);
    return Svg.document(
        "Throughput, compared with a hand-written listener",
        result.scenario() + ". Longer is faster.",
        y + 6,
        bars + baseline);
  }

  private static String bar(ComparisonResult result, Subject subject, int y) {
    double ratio = Table.statistics(result.ratios(subject, Subject.B)).getPercentile(50);
    return format(
        """
        <text x="%d" y="%d" text-anchor="end">%s</text>
        <rect class="%s" x="%d" y="%d" width="%.0f" height="20" rx="3"/>
        <text x="%.0f" y="%d">%.2f</text>
        """,
        LEFT - 10,
        y + 15,
        subject.label(),
        subject.isLanekeeper() ? "ours" : "other",
        LEFT,
        y,
        ratio * BASELINE_WIDTH,
        // Put the ratio's text to the right of both the bar and the dashed line.
        LEFT + Math.max(ratio, 1) * BASELINE_WIDTH + 8,
        y + 15,
        ratio);
  }
}
