package dev.lanekeeper.e2e.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Collects the tables of a run, and rewrites {@code results.md} after each row. Not thread-safe.
 */
final class Results {
  private static final List<String> INCIDENT_COLUMNS =
      List.of(
          "incident", "mode", "sequences", "sent", "applied", "twice", "out of order", "reported");
  private static final List<String> DELAY_COLUMNS =
      List.of("median delay of one busy group", "one broker (ms)", "two brokers (ms)", "ratio");

  private final Map<List<String>, String> tables = new LinkedHashMap<>();

  void addIncident(String name, String mode, boolean hasSequences, Tally tally) throws IOException {
    add(
        INCIDENT_COLUMNS,
        name,
        mode,
        hasSequences ? "yes" : "no",
        tally.sent(),
        tally.applied(),
        tally.twice(),
        tally.outOfOrder(),
        tally.reported());
  }

  void addDelay(String mode, Duration oneBroker, Duration twoBrokers) throws IOException {
    double one = oneBroker.toNanos() / 1e6;
    double two = twoBrokers.toNanos() / 1e6;
    add(DELAY_COLUMNS, mode, decimal(one), decimal(two), decimal(two / one));
  }

  private void add(List<String> columns, Object... cells) throws IOException {
    tables.putIfAbsent(columns, row(columns) + "|---".repeat(columns.size()) + "|\n");
    tables.merge(columns, row(List.of(cells)), String::concat);
    Files.writeString(
        StockCluster.root().resolve("results.md"), String.join("\n", tables.values()));
  }

  private static String row(List<?> cells) {
    return cells.stream().map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static String decimal(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }
}
