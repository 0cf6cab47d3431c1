package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws the latency of healthy message groups, measured while other groups are slow or fail, as an
 * SVG with a linear scale. Stateless.
 */
final class IsolationChart {
  private static final int TOP = 88;
  private static final int LEFT = 170;
  private static final int MAX_BAR_WIDTH = 460;
  private static final int BAR_SPACING = 17;
  private static final int SCENARIO_GAP = 12;
  private static final int LEGEND_SPACING = 260;

  private IsolationChart() {}

  static String of(IsolationResult result) {
    List<Deployment> shown = shownDeployments(result.deployments());
    double maxMillis =
        shown.stream()
            .flatMap(
                each -> result.scenarios().stream().map(scenario -> result.p99(each, scenario)))
            .flatMap(Optional::stream)
            .reduce(1.0, Math::max);
    StringBuilder content = new StringBuilder();
    for (int i = 0; i < shown.size(); i++) {
      content.append(
          bar(style(shown.get(i)), LEFT + i * LEGEND_SPACING, TOP - 30, 14, shown.get(i).label()));
    }
    int y = TOP;
    for (Disturbance scenario : result.scenarios()) {
      content.append(
          format(
              "<text x=\"%d\" y=\"%d\" text-anchor=\"end\">%s</text>%n",
              LEFT - 10, y + shown.size() * BAR_SPACING / 2 + 3, scenario.label()));
      for (Deployment deployment : shown) {
        Optional<Double> p99 = result.p99(deployment, scenario);
        double width = Math.max(2, p99.orElse(maxMillis) / maxMillis * MAX_BAR_WIDTH);
        content.append(
            bar(
                p99.isPresent() ? style(deployment) : "stopped",
                LEFT,
                y,
                width,
                result.p99Text(deployment, scenario)));
        y += BAR_SPACING;
      }
      y += SCENARIO_GAP;
    }
    return Svg.document(
        "How long healthy groups wait when other groups misbehave",
        format(
            "p99 latency. %s, %d queues, %d messages a second. Shorter is better.",
            Deployment.displayName(shown.getFirst().product()),
            IsolationSeries.QUEUES,
            IsolationSeries.MESSAGES_PER_SECOND),
        y,
        content.toString());
  }

  /**
   * Selects the deployments (consumer setups) that the chart shows: the hand-written listener, and
   * the Lanekeeper deployment whose settings are closest to the defaults. Both use the first
   * measured database.
   */
  private static List<Deployment> shownDeployments(List<Deployment> all) {
    DatabaseProduct product = all.getFirst().product();
    Optional<Deployment> lanekeeper =
        all.stream()
            .filter(each -> each.product() == product && each.subject().isLanekeeper())
            .min(
                Comparator.comparingInt(Deployment::workers)
                    .thenComparing(each -> each.subject() != Subject.E));
    return Stream.concat(
            lanekeeper.stream(), all.stream().filter(Deployment.listener(product)::equals))
        .toList();
  }

  private static String style(Deployment deployment) {
    return deployment.subject().isLanekeeper() ? "ours" : "other";
  }

  private static String bar(String style, int x, int y, double width, String label) {
    return format(
        """
        <rect class="%s" x="%d" y="%d" width="%.0f" height="14" rx="2"/>
        <text x="%.0f" y="%d" font-size="13">%s</text>
        """,
        style, x, y, width, x + width + 6, y + 12, label);
  }
}
