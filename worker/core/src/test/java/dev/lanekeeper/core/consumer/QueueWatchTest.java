package dev.lanekeeper.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedWarnings;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

/** The gauges and the original queues that come from a topic's route. */
class QueueWatchTest {
  private static final ProbeResult<TopicRoute> NO_ANSWER =
      new ProbeResult.Failed<>(ClientFailure.UNREACHABLE, "connection refused");

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final QueueWatch watch =
      new QueueWatch(
          Jdbi.create("jdbc:h2:mem:"),
          new AddedQueues("tests", "test"),
          () -> Instant.EPOCH,
          TestEvents.consumer(registry));

  @Test
  void unreadQueuesCountUntilARouteShowsThatTheyAreRead() {
    watch.examine(routeWithUnreadQueues(2));
    watch.examine(NO_ANSWER);
    assertThat(gauge("queues.unread")).isEqualTo(2);

    watch.examine(routeWithUnreadQueues(0));

    assertThat(gauge("queues.unread")).isZero();
    assertThat(watch.unreadQueues()).isZero();
  }

  @Test
  void figuresAreUnknownWhileTheRouteIs() {
    watch.examine(routeWithUnreadQueues(0));
    watch.examine(NO_ANSWER);
    assertThat(gauge("queues.unread")).isNaN();
    assertThat(gauge("brokers.missing")).isNaN();

    watch.examine(routeWithUnreadQueues(0));

    assertThat(gauge("brokers.missing")).isZero();
  }

  @Test
  void lastingFailureIsLoggedOnce() {
    try (var warnings = new RecordedWarnings(QueueWatch.class)) {
      watch.examine(NO_ANSWER);
      assertThat(warnings.lines()).isEmpty();

      for (int i = 0; i < 30; i++) {
        watch.examine(NO_ANSWER);
      }

      assertThat(warnings.lines()).singleElement().asString().contains("connection refused");
    }
  }

  @Test
  void originalQueuesAreRecordedOnlyWithEveryKnownBroker() {
    try (var fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      Jdbi jdbi = fixture.database().jdbi();
      jdbi.useHandle(
          handle -> new KnownBrokers().record(handle, "tests", "test", Set.of("a", "b")));
      var queues = new AddedQueues("tests", "test");
      var upgraded =
          new QueueWatch(jdbi, queues, () -> Instant.EPOCH, TestEvents.consumer(registry));

      upgraded.examine(routeWithUnreadQueues(0));
      upgraded.record();
      assertThat(jdbi.withHandle(queues::read)).isEmpty();

      Map<String, Integer> both = Map.of("a", 1, "b", 1);
      upgraded.examine(new ProbeResult.Success<>(new TopicRoute(both, 0, both, Set.of(), "")));
      assertThat(upgraded.needsRecord()).isTrue();
      upgraded.record();

      assertThat(jdbi.withHandle(queues::read).orElseThrow().queues()).containsOnly("a/0", "b/0");
    }
  }

  private static ProbeResult<TopicRoute> routeWithUnreadQueues(int count) {
    return new ProbeResult.Success<>(
        new TopicRoute(Map.of("a", 2), count, Map.of("a", 1), Set.of(), ""));
  }

  private double gauge(String name) {
    return registry.get("lanekeeper." + name).gauge().value();
  }
}
