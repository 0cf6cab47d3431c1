package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.median;
import static dev.lanekeeper.benchmark.Table.spread;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.throughput.Backlog;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.Drain;
import dev.lanekeeper.benchmark.throughput.DrainMeter;
import dev.lanekeeper.benchmark.throughput.Load;
import dev.lanekeeper.benchmark.throughput.Topic;
import dev.lanekeeper.benchmark.throughput.Traffic;
import dev.lanekeeper.benchmark.throughput.WarmUp;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.output.CountText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Compares the throughput of consumers. They read the same stored backlog and take turns, so that
 * changes in the machine's speed affect them equally.
 *
 * @param baseline the worker.jar of another build, which each worker is paired with
 */
record ThroughputSeries(
    BenchmarkEnvironment environment,
    Workload workload,
    ConsumerGroup.Settings settings,
    Optional<Path> baseline,
    Goals goals) {

  private static final int MIN_BUSY_HANDLERS = 180;
  private static final int MAX_STEP_ONE_ROUND_TRIPS = 6;

  private record Row(Contender contender, Load load, boolean isBaseline) {
    Row reference() {
      Comparison comparison = Comparison.of(load);
      Contender other = comparison.referenceOf(contender);
      return new Row(other, comparison.referenceLoad(), isBaseline && other.isWorker());
    }

    /** Returns what a team would write instead of using simple or push mode. */
    Row withKnownIds() {
      return new Row(Contender.FIFO_KNOWN_IDS, load, false);
    }

    Row inBaseline() {
      return new Row(contender, load, true);
    }

    String label() {
      return contender.label()
          + (load == Load.CLEAN ? "" : "; " + load.label())
          + (isBaseline ? " (baseline)" : "");
    }
  }

  private record Result(String database, Map<Row, List<Drain>> rounds, List<WarmUp> warmUps) {
    /** Returns the ratio of each round; none if the divisor was not measured. */
    List<Double> ratios(Row row, Row divisor) {
      return IntStream.range(0, of(divisor).size())
          .mapToObj(i -> of(row).get(i).perSecond() / of(divisor).get(i).perSecond())
          .toList();
    }

    List<Drain> of(Row row) {
      return rounds.getOrDefault(row, List.of());
    }
  }

  /**
   * Returns Markdown tables, and draws the clean load as {@code throughput.svg}.
   *
   * @param contenders empty for those that have a goal under each load
   */
  String run(
      List<DatabaseProduct> products, Set<Load> loads, Set<Contender> contenders, Path folder)
      throws Exception {
    StringBuilder tables = new StringBuilder();
    List<WarmUp> warmUps = new ArrayList<>();
    try (Backlog backlog = new Backlog(environment.nameServer())) {
      Map<Traffic, Topic> topics = new EnumMap<>(Traffic.class);
      for (DatabaseProduct product : products) {
        Result result = measure(product, rows(loads, contenders), backlog, topics);
        tables.append(table(result)).append('\n');
        warmUps.addAll(result.warmUps);
        check(result);
        if (product == products.getFirst() && loads.contains(Load.CLEAN)) {
          Files.createDirectories(folder);
          Files.writeString(folder.resolve("throughput.svg"), chart(result));
        }
      }
    }
    return tables
        + format(
            "%d queues, %s, concurrency %d; %s, then %d rounds of %d s; %s.",
            workload.queues,
            CountText.of(workload.groups, "group"),
            workload.concurrency,
            WarmUp.describe(warmUps),
            workload.rounds,
            workload.steadySeconds,
            environment.conditions().text());
  }

  private List<Row> rows(Set<Load> loads, Set<Contender> contenders) {
    Set<Row> rows = new LinkedHashSet<>();
    for (Load load : loads) {
      for (Contender contender :
          !contenders.isEmpty()
              ? contenders
              : EnumSet.copyOf(Comparison.of(load).goals().keySet())) {
        Row selected = new Row(contender, load, false);
        for (Row row : List.of(selected.reference(), selected)) {
          rows.add(row);
          if (baseline.isPresent() && row.contender.isWorker()) {
            rows.add(row.inBaseline());
          }
        }
      }
    }
    return List.copyOf(rows);
  }

  private Result measure(
      DatabaseProduct product, List<Row> rows, Backlog backlog, Map<Traffic, Topic> topics)
      throws Exception {
    Result result =
        new Result(Deployment.displayName(product), new LinkedHashMap<>(), new ArrayList<>());
    List<ConsumerGroup> groups = new ArrayList<>();
    List<Map.Entry<Row, DrainMeter>> turns = new ArrayList<>();
    try {
      for (Row row : rows) {
        Topic topic = topics.get(row.load.traffic());
        if (topic == null) {
          topic =
              new Topic(environment, backlog, row.load.traffic(), workload.queues, workload.groups);
          topics.put(row.load.traffic(), topic);
        }
        var build = row.isBaseline ? settings.withWorkerJar(baseline.orElseThrow()) : settings;
        var group = new ConsumerGroup(environment, row.contender, row.load, topic, product, build);
        groups.add(group);
        DrainMeter meter = new DrainMeter(group);
        result.warmUps.add(meter.warmUp(Duration.ofSeconds(workload.warmUpSeconds)));
        turns.add(Map.entry(row, meter));
      }
      for (int round = 1; round <= workload.rounds; round++) {
        for (Map.Entry<Row, DrainMeter> turn : turns) {
          Drain drain = turn.getValue().round(Duration.ofSeconds(workload.steadySeconds));
          result.rounds.computeIfAbsent(turn.getKey(), _ -> new ArrayList<>()).add(drain);
          report("round " + round, turn.getKey(), drain);
        }
        Collections.reverse(turns); // A fixed order would bias the results.
      }
      groups.parallelStream().forEach(ConsumerGroup::verify);
      return result;
    } finally {
      for (ConsumerGroup group : groups) {
        group.close();
      }
    }
  }

  private void report(String step, Row row, Drain drain) {
    environment.report(
        "%s, %s: %,.0f/s; %s µs", step, row.label(), drain.perSecond(), micros(drain));
  }

  private static String micros(Drain drain) {
    double scale = 1e6 / drain.messages();
    return format(
        "%.0f, %.0f, %.0f",
        drain.consumerCpu() * scale, drain.brokerCpu() * scale, drain.databaseCpu() * scale);
  }

  private Table table(Result result) {
    boolean hasKnownIds =
        result.rounds.keySet().stream().anyMatch(row -> row.equals(row.withKnownIds()));
    Table table =
        new Table(
            result.database
                + settings.delay().map(delay -> ", " + delay.toMillis() + " ms away").orElse("")
                + " | ratio | to | messages/s | µs in consumer, broker, database"
                + (hasKnownIds ? " | ÷ with known ids" : "")
                + (baseline.isPresent() ? " | ÷ baseline" : "")
                + (settings.delay().isPresent() ? " | round trips" : ""));
    for (Row row : result.rounds.keySet()) {
      Drain total = result.of(row).stream().reduce(Drain::plus).orElseThrow();
      List<Double> ratios = result.ratios(row, row.reference());
      List<String> cells = new ArrayList<>();
      Collections.addAll(
          cells,
          row.label(),
          spread("%.2f", ratios),
          ratios.isEmpty() ? "" : Comparison.of(row.load).divisor(row.contender),
          format("%,.0f", total.perSecond()),
          micros(total));
      if (hasKnownIds) {
        boolean isPeer = row.reference().equals(row.withKnownIds().reference());
        cells.add(isPeer ? spread("%.2f", result.ratios(row, row.withKnownIds())) : "");
      }
      if (baseline.isPresent()) {
        cells.add(spread("%.2f", result.ratios(row, row.inBaseline())));
      }
      if (settings.delay().isPresent()) {
        cells.add(format("%.2f", (double) total.roundTrips() / total.messages()));
      }
      table.row(cells.toArray());
    }
    return table;
  }

  private void check(Result result) {
    for (Row row : result.rounds.keySet()) {
      Comparison comparison = Comparison.of(row.load);
      Double goal = comparison.goals().get(row.contender);
      List<Double> ratios = result.ratios(row, row.reference());
      if (goal != null && !row.isBaseline && !ratios.isEmpty()) {
        goals.atLeast(
            goal,
            median(ratios),
            result.database + ", " + row.label() + " ÷ " + comparison.divisor(row.contender));
      }
      Drain total = result.of(row).stream().reduce(Drain::plus).orElseThrow();
      String name = result.database + ", " + row.label();
      if (row.load == Load.SLOW && !row.isBaseline) {
        goals.atLeast(
            MIN_BUSY_HANDLERS, row.load.busyHandlers(total.perSecond()), name + ", busy handlers");
      } else if (row.load == Load.CLEAN && row.contender == Contender.STEP_ONE) {
        goals.atMost(
            MAX_STEP_ONE_ROUND_TRIPS,
            (double) total.roundTrips() / total.messages(),
            name + ", round trips");
      }
    }
  }

  private static String chart(Result result) {
    return RatioChart.of(
        result.database,
        result.rounds.keySet().stream()
            .filter(row -> row.load == Load.CLEAN && !row.isBaseline)
            .map(row ->
                new RatioChart.Bar(
                    row.label(),
                    !row.contender.isListener(),
                    median(result.ratios(row, row.reference()))))
            .toList());
  }
}
