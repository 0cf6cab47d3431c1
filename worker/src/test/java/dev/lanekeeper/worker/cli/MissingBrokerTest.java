package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.consumer.BrokerWatch;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** One of two brokers leaves the route. {@code ClusterIT} does the same with real brokers. */
class MissingBrokerTest {
  private static final String GROUP = ProcessingFixture.CONSUMER_GROUP;

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private Optional<Set<String>> route = Optional.empty();

  @ParameterizedTest
  @EachDatabase
  void restartedWorkerReportsTheBrokerUntilItReturns(DatabaseProduct product) {
    try (ProcessingFixture fixture = fixture(product)) {
      observeRoute(watch(fixture, new SimpleMeterRegistry()), "a", "b");
      BrokerWatch restarted = watch(fixture, registry);

      observeRoute(restarted, "a");
      observeRoute(restarted, "a");
      assertThat(restarted.missing()).containsExactly("b");
      assertThat(gauge("brokers.missing")).isEqualTo(1);

      observeRoute(restarted, "a", "b", "c");
      assertThat(gauge("brokers.missing")).isZero();
    }
  }

  @Test
  void unreachableProxyChangesNothing() {
    try (ProcessingFixture fixture = fixture(DatabaseProduct.H2)) {
      BrokerWatch watch = watchWithoutB(fixture);

      route = Optional.empty();
      watch.readRoute();
      watch.update();

      assertThat(watch.missing()).containsExactly("b");
    }
  }

  @Test
  void gapTimeCountsOnlyWhileNoBrokerIsMissing() {
    try (ProcessingFixture fixture = fixture(DatabaseProduct.H2)) {
      BrokerWatch watch = watchWithoutB(fixture);
      fixture.processing().gapTimeout().confirmReceiving();
      assertThat(fixture.query("select began_at from receiving_period")).isEmpty();

      observeRoute(watch, "a", "b");
      fixture.processing().gapTimeout().confirmReceiving();
      assertThat(fixture.query("select began_at from receiving_period")).hasSize(1);
    }
  }

  @Incident("a-broker-is-missing")
  @Test
  void retiredBrokerIsNoLongerReported() throws IOException {
    try (ProcessingFixture fixture = fixture(DatabaseProduct.H2)) {
      BrokerWatch watch = watchWithoutB(fixture);
      assertThat(follow(fixture, "brokers list").out()).containsPattern("b +missing");

      assertThat(follow(fixture, "brokers retire").exitCode()).isZero();

      observeRoute(watch, "a");
      assertThat(gauge("brokers.missing")).isZero();
      assertThat(fixture.query("select reason from operator_action"))
          .containsExactly("b: disk lost");
      assertThat(follow(fixture, "brokers retire").err()).contains("has no known broker b");
    }
  }

  private static ProcessingFixture fixture(DatabaseProduct product) {
    return new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  private BrokerWatch watchWithoutB(ProcessingFixture fixture) {
    BrokerWatch watch = watch(fixture, registry);
    observeRoute(watch, "a", "b");
    observeRoute(watch, "a");
    return watch;
  }

  private BrokerWatch watch(ProcessingFixture fixture, MeterRegistry meters) {
    return new BrokerWatch(
        fixture.database().jdbi(), GROUP, "test", () -> route, TestEvents.consumer(meters));
  }

  private void observeRoute(BrokerWatch watch, String... brokers) {
    route = Optional.of(Set.of(brokers));
    watch.readRoute();
    watch.update();
  }

  private double gauge(String name) {
    return registry.get("lanekeeper." + name).gauge().value();
  }

  private static CommandRun follow(ProcessingFixture fixture, String command) throws IOException {
    return CommandRun.of(
        fixture,
        (_, _) -> Optional.empty(),
        Runbook.of("a-broker-is-missing").command(command, Map.of("BROKER", "b")));
  }
}
