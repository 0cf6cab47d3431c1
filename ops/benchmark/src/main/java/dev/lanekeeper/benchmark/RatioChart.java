package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import java.util.List;

/** Draws the throughput of consumers relative to the listener, which a dashed line marks. */
final class RatioChart {

  private static final int ROW_HEIGHT = 28;
  private static final int TOP = 62;
  private static final int LEFT = 280;
  private static final int MAX_BAR_WIDTH = 380;

  record Bar(String label, boolean isOurs, double ratio) {}

  private RatioChart() {}

  static String of(String database, List<Bar> bars) {
    double unit = MAX_BAR_WIDTH / bars.stream().mapToDouble(Bar::ratio).reduce(1, Math::max);
    StringBuilder content = new StringBuilder();
    int y = TOP;
    for (Bar bar : bars) {
      content.append(
          format(
              """
              <text x="%d" y="%d" text-anchor="end">%s</text>
              <rect class="%s" x="%d" y="%d" width="%.0f" height="20" rx="3"/>
              <text x="%.0f" y="%2$d">%.2f</text>
              """,
              LEFT - 10,
              y + 15,
              bar.label(),
              bar.isOurs() ? "ours" : "other",
              LEFT,
              y,
              bar.ratio() * unit,
              LEFT + Math.max(bar.ratio(), 1) * unit + 8,
              bar.ratio()));
      y += ROW_HEIGHT;
    }
    content.append(
        format(
            "<line x1=\"%1$.0f\" y1=\"%2$d\" x2=\"%1$.0f\" y2=\"%3$d\" stroke-dasharray=\"4 3\"/>%n",
            LEFT + unit, TOP - 8, y));
    return Svg.document(
        "Throughput, compared with the ordered listener of the same client",
        database + ", one insert for each message. Longer is faster.",
        y + 6,
        content.toString());
  }
}
