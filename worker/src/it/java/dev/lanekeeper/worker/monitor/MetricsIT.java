package dev.lanekeeper.worker.monitor;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.admin.BlockedQueues;
import dev.lanekeeper.engine.internal.admin.QueueState;
import dev.lanekeeper.engine.internal.gate.Gate;
import dev.lanekeeper.engine.internal.process.OnExhausted;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.failure.CircuitBreaker;
import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.store.group.GroupState;
import dev.lanekeeper.engine.internal.store.held.Reason;
import dev.lanekeeper.engine.internal.store.inbox.Fate;
import dev.lanekeeper.engine.internal.telemetry.Activity;
import dev.lanekeeper.engine.internal.telemetry.BrokerEvents;
import dev.lanekeeper.engine.internal.telemetry.Metric;
import dev.lanekeeper.engine.internal.telemetry.OutageLog;
import dev.lanekeeper.engine.internal.telemetry.OutboxGauges;
import dev.lanekeeper.engine.internal.telemetry.ProcessEvents;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.Tool;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The worker exports exactly the metrics of {@link Metric}. */
class MetricsIT {
  private static final Pattern TYPE = Pattern.compile("# TYPE (lanekeeper_\\S+) (\\S+)");
  private static final Pattern SERIES = Pattern.compile("(lanekeeper_\\w+)(?:\\{(.*)})? \\S+");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final Database database = fixture.database();
  private final PrometheusMeterRegistry registry =
      Registry.create(database.dataSource(), "1.2.3", "simple");
  private final ProcessEvents metrics = TestEvents.process(registry);
  private final BrokerEvents broker =
      new BrokerEvents(registry, "topic", new Activity(System::nanoTime), System::nanoTime);
  private final BlockedQueues queues =
      new BlockedQueues(Duration.ofSeconds(30), System::nanoTime, broker);
  private final CircuitBreaker settling = outage(CircuitBreaker.Side.SETTLING);

  MetricsIT() {
    OutageLog.registerGauge(registry, settling.side(), settling::isOpen);
    OutageLog.registerGauge(registry, CircuitBreaker.Side.RECEIVING, () -> false);
    Metric.PAUSED.gauge(registry, () -> 0);
    Metric.BROKER_DEAD_LETTERS.gauge(registry, () -> 0, "group", "topic");
    Metric.FAILING.gauge(registry, () -> 0);
    Metric.UNORDERED_STORED.gauge(registry, () -> 0);
    ProcessEvents.registerGauges(registry, fixture.processing(), () -> 1, () -> 1);
    broker.registerBacklogGauges(queues, () -> OptionalLong.of(0), () -> false, "group");
    TestEvents.consumer(registry);
    var unused = new OutboxGauges(registry, List::of);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void registryMatchesTheMetricEnum() {
    Map<String, String> types = new TreeMap<>();
    Map<String, TreeSet<String>> labels = new TreeMap<>();
    for (String line : registry.scrape().lines().toList()) {
      Matcher type = TYPE.matcher(line);
      if (type.matches() && !type.group(1).endsWith("_seconds_max")) {
        types.put(type.group(1), type.group(2));
      }
      Matcher series = SERIES.matcher(line);
      if (series.matches()) {
        Matcher label = LABEL.matcher(Optional.ofNullable(series.group(2)).orElse(""));
        TreeSet<String> names =
            labels.computeIfAbsent(family(series.group(1)), name -> new TreeSet<>());
        while (label.find()) {
          names.add(label.group(1));
        }
        names.remove("le"); // The label of histogram buckets.
      }
    }
    Map<String, String> documented = new TreeMap<>();
    for (Metric metric : Metric.values()) {
      documented.put(metric.prometheusName(), metric.type());
      assertThat(labels.get(metric.prometheusName()))
          .as(metric.prometheusName())
          .containsExactlyElementsOf(metric.labels());
    }
    assertThat(types).isEqualTo(documented);
  }

  @Test
  void numberOfSeriesDoesNotDependOnTheMessages() {
    recordEachEvent("first", "the first error");
    long before = series();
    for (int i = 0; i < 100_000; i++) {
      metrics.settled(sequenced("group-" + i, 1), 1, new Outcome.Applied(false));
    }
    for (int i = 0; i < 1000; i++) {
      recordEachEvent("group-" + i, "error " + i);
    }
    assertThat(series()).isEqualTo(before);
    assertThat(registry.scrape())
        .contains("lanekeeper_messages_total{fate=\"applied\"} 101001.0")
        .doesNotContain("group-7", "error 7");
  }

  private void recordEachEvent(String group, String error) {
    GroupKey key = new GroupKey("tests", "topic", group);
    metrics.settled(sequenced(group, 1), 1, new Outcome.Applied(false));
    metrics.settled(sequenced(group, 2), 3, new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    metrics.groupChanged(key, GroupState.OPEN, GroupState.PARKED, Optional.of("attempts"));
    metrics.groupFull(key);
    metrics.failed(FailureClassifier.Kind.FAILED, new IllegalStateException(error));
    metrics.internalStatementFailed(new IllegalStateException(error));
    metrics.handlerStarted();
    metrics.handlerEnded(Duration.ZERO);
  }

  @Test
  void backlogIsShownForTopicAndConsumerGroup() {
    Instant hourAgo = Instant.now().minus(Duration.ofHours(1));
    queues.update(
        List.of(
            new QueueState("broker", 0, 7, 3, Optional.of(hourAgo)),
            new QueueState("broker", 1, 5, 4, Optional.empty())));
    assertThat(registry.scrape())
        .contains("lanekeeper_backlog{consumer_group=\"group\",topic=\"topic\"} 5.0")
        .containsPattern("lanekeeper_backlog_oldest_seconds\\{.*} 36\\d\\d\\.");
  }

  /** Two Micrometer names break the naming rules. They are kept for compatibility. */
  @Test
  void promtoolReportsOnlyKnownNamingViolations(@TempDir Path folder) throws Exception {
    Tool.onThePath("promtool", "prometheus");
    Files.writeString(folder.resolve("metrics"), registry.scrape());

    String complaints =
        Tool.onThePath("bash", "bash")
            .run(folder, "-c", "promtool check metrics <metrics || [ $? = 3 ]");

    assertThat(complaints.lines().map(line -> line.substring(0, line.indexOf(' '))))
        .isSubsetOf("process_cpu_time_ns_total", "system_cpu_count");
  }

  private long series() {
    return registry.scrape().lines().filter(line -> line.startsWith("lanekeeper_")).count();
  }

  private static String family(String series) {
    return series.replaceFirst("_(bucket|count|sum|max)$", "");
  }

  private static CircuitBreaker outage(CircuitBreaker.Side side) {
    return new CircuitBreaker(
        side, new Gate(), Duration.ofSeconds(10), System::nanoTime, new OutageLog());
  }
}
