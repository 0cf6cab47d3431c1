package dev.lanekeeper.worker.monitor;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.admin.BacklogFigures;
import dev.lanekeeper.core.admin.QueueState;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.telemetry.Activity;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests the series that events produce. {@code MetricsIT} tests which metrics a worker has. */
class MetricSeriesIT {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ProcessEvents metrics = TestEvents.process(registry);
  private final BrokerEvents broker =
      new BrokerEvents(registry, "topic", new Activity(System::nanoTime), System::nanoTime);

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
    List<QueueState> queues =
        List.of(
            new QueueState("broker", 0, 7, 3, Optional.of(hourAgo)),
            new QueueState("broker", 1, 5, 4, Optional.empty()));
    broker.registerBacklogGauges(
        () -> new BacklogFigures(queues, true, false, OptionalLong.of(0), 0), "group");
    assertThat(registry.scrape())
        .contains("lanekeeper_backlog{consumer_group=\"group\",topic=\"topic\"} 5.0")
        .containsPattern("lanekeeper_backlog_oldest_seconds\\{.*} 36\\d\\d\\.");
  }

  private long series() {
    return registry.scrape().lines().filter(line -> line.startsWith("lanekeeper_")).count();
  }
}
