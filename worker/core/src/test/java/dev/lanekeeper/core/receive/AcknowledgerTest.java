package dev.lanekeeper.core.receive;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.trace.DeliveryTrace;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Acknowledgements of a message, during and after its lease. */
class AcknowledgerTest {
  private static final Duration LEASE_DURATION = Duration.ofSeconds(30);
  private static final String EXTENSION = " " + LEASE_DURATION;

  private final ManualTimer timer = new ManualTimer();
  private final ScriptedConsumer consumer = new ScriptedConsumer();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final BrokerEvents metrics = TestEvents.broker(registry, timer::nanoTime);
  private final List<Duration> slept = new ArrayList<>();
  private final MessageViewImpl view = TestViews.view(sequenced("A", 1));
  private final BrokerCalls calls =
      BrokerCalls.of(consumer, (shipment, _) -> shipment, Duration.ofSeconds(3));
  private final Lease lease =
      new Lease(
          calls::changeInvisibleTime,
          view,
          LEASE_DURATION,
          timer::nanoTime,
          timer,
          metrics::extended);
  private final Delivery delivery =
      new Delivery(view, MessageViews.raw(view), lease, DeliveryTrace.NONE);
  private final Acknowledger acknowledger =
      new Acknowledger(calls, this::sleep, ScriptedReceiver.events(Listeners.of(metrics)));

  @AfterEach
  void close() {
    timer.shutdownNow();
  }

  @Test
  void extensionsAreCountedWhileTheLeaseIsHeld() {
    timer.advance(LEASE_DURATION.multipliedBy(10));
    assertThat(delivery.hasLease()).isTrue();
    assertThat(count("lanekeeper.lease.extensions", "accepted")).isGreaterThan(20);
    assertThat(count("lanekeeper.lease.extensions", "refused")).isZero();
  }

  @Test
  void receiptHandleSurvivesAFailedExtension() throws InterruptedException {
    consumer.refuses(true);
    timer.advance(LEASE_DURATION.dividedBy(2));
    consumer.refuses(false);
    timer.advance(LEASE_DURATION.dividedBy(3));
    acknowledge();

    assertThat(consumer.calls())
        .containsExactly(
            "change handle-0" + EXTENSION, "change handle-0" + EXTENSION, "acknowledge handle-1");
    assertThat(count("lanekeeper.lease.extensions", "refused")).isEqualTo(1);
    assertThat(count("lanekeeper.acknowledgements", "accepted")).isEqualTo(1);
  }

  @Test
  void lateAcknowledgementIsCountedAndNotSent() throws InterruptedException {
    timer.advanceWithoutRunningTasks(LEASE_DURATION);
    acknowledge();

    assertThat(consumer.calls()).isEmpty();
    assertThat(count("lanekeeper.acknowledgements", "late")).isEqualTo(1);
    assertThat(count("lanekeeper.acknowledgements", "refused")).isZero();
    assertThat(registry.get("lanekeeper.leases.lost").counter().count()).isEqualTo(1);
  }

  @Test
  void refusedAcknowledgementIsRetriedWithTheSameHandle() throws InterruptedException {
    consumer.refuses(true);
    acknowledge();

    assertThat(consumer.calls()).hasSize(4).containsOnly("acknowledge handle-0");
    assertThat(slept).hasSize(3);
    assertThat(count("lanekeeper.acknowledgements", "refused")).isEqualTo(1);
    assertThat(registry.get("lanekeeper.leases.lost").counter().count()).isZero();
  }

  @Test
  void acknowledgementIsNotRetriedAfterTheLeaseExpires() throws InterruptedException {
    consumer.refuses(true);
    timer.advance(LEASE_DURATION.minusMillis(50));
    int extensions = consumer.calls().size();
    acknowledge(); // The first retry delay exceeds the remaining lease.

    assertThat(consumer.calls()).hasSize(extensions + 1);
    assertThat(count("lanekeeper.acknowledgements", "refused")).isEqualTo(1);
  }

  @Test
  void lateExtensionFailureKeepsTheNewerHandle() throws InterruptedException {
    consumer.holdsExtensions(true);
    timer.advance(LEASE_DURATION.dividedBy(2));
    consumer.holdsExtensions(false);
    timer.advance(LEASE_DURATION.dividedBy(3));
    consumer.failOldestExtension();
    acknowledge();

    assertThat(consumer.calls()).endsWith("acknowledge handle-1");
    assertThat(count("lanekeeper.acknowledgements", "accepted")).isEqualTo(1);
  }

  private void sleep(Duration duration) {
    slept.add(duration);
    timer.advanceWithoutRunningTasks(duration);
  }

  private void acknowledge() throws InterruptedException {
    acknowledger.acknowledge(List.of(delivery));
  }

  private double count(String name, String result) {
    return registry.get(name).tag("result", result).counter().count();
  }
}
