package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.spread;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.Conditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All measurements of one benchmark scenario, as stored in results.json. Immutable. */
record ComparisonResult(
    @JsonProperty("cell") Scenario scenario,
    @JsonProperty("effort") Workload workload,
    Conditions conditions,
    Map<Subject, List<Measurement>> runs) {

  /** Returns a heading and a table in Markdown. */
  String toMarkdown() {
    Table table =
        new Table(
            " | messages/s ÷ (b) | messages/s ÷ (c) | messages/s | p50, ms | p95, ms | p99, ms"
                + " | consumer CPU, ms/message | database CPU, ms/message"
                + " | peak memory, MiB | inbox statements");
    runs.keySet().forEach(subject -> table.row(row(subject)));
    return table.below(
        format(
            "### %s%n%nA backlog of %,d messages after a warm-up of %,d, of %,d groups, %d queues,"
                + " concurrency %d, %d measurements of each; latency at %d a second. %s.",
            scenario,
            workload.messages(scenario),
            workload.warmUp,
            workload.groups,
            workload.queues,
            workload.concurrency,
            runs.values().stream().mapToInt(List::size).min().orElse(0),
            workload.rate,
            conditions.text()));
  }

  /**
   * Returns the kinds of consumer that use a database. They all run the same business transaction,
   * so their results are comparable.
   */
  List<Subject> comparableSubjects() {
    return runs.keySet().stream().filter(Subject::usesDatabase).toList();
  }

  private Object[] row(Subject subject) {
    return new Object[] {
      subject.title(),
      spread("%.2f", ratios(subject, Subject.B)),
      spread("%.2f", ratios(subject, Subject.C)),
      spread("%,.0f", values(subject, Measurement::perSecond)),
      spread("%.1f", values(subject, Measurement::p50)),
      spread("%.1f", values(subject, Measurement::p95)),
      spread("%.1f", values(subject, Measurement::p99)),
      spread("%.2f", values(subject, Measurement::cpuPerThousand)),
      spread("%.2f", values(subject, Measurement::databaseCpuPerThousand)),
      spread("%.0f", values(subject, Measurement::peakMib)),
      spread("%.2f", values(subject, Measurement::statements))
    };
  }

  List<Double> values(Subject subject, Function<Measurement, @Nullable Double> value) {
    return runs.getOrDefault(subject, List.of()).stream()
        .map(value)
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Returns the throughput of one kind of consumer divided by that of another, for each repetition
   * of the measurement.
   */
  List<Double> ratios(Subject subject, Subject other) {
    List<Double> throughputs = values(subject, Measurement::perSecond);
    List<Double> otherThroughputs = values(other, Measurement::perSecond);
    List<Double> ratios = new ArrayList<>();
    for (int i = 0; i < Math.min(throughputs.size(), otherThroughputs.size()); i++) {
      ratios.add(throughputs.get(i) / otherThroughputs.get(i));
    }
    return ratios;
  }
}
