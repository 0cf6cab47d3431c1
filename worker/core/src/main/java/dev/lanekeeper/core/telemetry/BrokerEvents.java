package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.admin.BacklogFigures;
import dev.lanekeeper.core.admin.BlockedQueues;
import dev.lanekeeper.core.admin.DeadLetterWatch;
import dev.lanekeeper.core.admin.QueueState;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.receive.Acknowledgement;
import dev.lanekeeper.core.receive.ReceiveListener;
import dev.lanekeeper.core.receive.ReturnReason;
import dev.lanekeeper.core.receive.order.OrderListener;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Logs and counts calls to the broker, unordered deliveries and blocked queues. Thread-safe. */
public final class BrokerEvents implements ReceiveListener, OrderListener, BlockedQueues.Listener {
  private static final String NATIVE_LIBRARY_ADVICE =
      ". A ZSTD body needs a native library: set -Djava.io.tmpdir to a writable folder that is not"
          + " mounted noexec, and restart";

  private final MeterRegistry registry;
  private final String topic;
  private final Activity activity;
  private final Counters<Metric> counters;
  private final Counters<Acknowledgement> acknowledgements;
  private final Counters<Boolean> extensions;
  private final LogThrottle receiveFailures;
  private final LogThrottle unorderedDeliveries;
  private final LogThrottle storeFailures;
  private final LogThrottle keptShipments;

  /**
   * Registers the metrics.
   *
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public BrokerEvents(
      MeterRegistry registry, String topic, Activity activity, LongSupplier nanoTime) {
    this.registry = registry;
    this.topic = topic;
    this.activity = activity;
    this.counters =
        Counters.of(
            registry,
            Metric.RECEIVED,
            Metric.RECEIVE_FAILURES,
            Metric.LEASES_LOST,
            Metric.HANDED_BACK,
            Metric.UNORDERED_DELIVERIES);
    this.acknowledgements = Counters.of(registry, Metric.ACKNOWLEDGEMENTS, Acknowledgement.class);
    this.extensions = Counters.of(registry, Metric.LEASE_EXTENSIONS, "accepted", "refused");
    this.receiveFailures = new LogThrottle(nanoTime);
    this.unorderedDeliveries = new LogThrottle(nanoTime);
    this.storeFailures = new LogThrottle(nanoTime);
    this.keptShipments = new LogThrottle(nanoTime);
    Metric.RECEIVE_IDLE.gauge(registry, () -> activity.sinceReceive() / 1e9);
  }

  /** Registers the gauges of the backlog. An unknown value is NaN, never 0. */
  public void registerBacklogGauges(Supplier<BacklogFigures> figures, String consumerGroup) {
    Map<Metric, ToDoubleFunction<BacklogFigures>> gauges =
        Map.of(
            Metric.BACKLOG,
            known -> Gauges.exact(known.backlog()),
            Metric.BACKLOG_RETRY,
            known -> Gauges.atLeast(Gauges.exact(known.retries()), known.hasAllQueues()),
            Metric.BACKLOG_OLDEST,
            known -> Gauges.atLeast(oldest(known), known.hasAllQueues() && known.hasAllTimes()),
            Metric.QUEUES_BLOCKED,
            known -> Gauges.atLeast(known.blocked(), known.hasAllQueues()));
    gauges.forEach((metric, value) ->
        metric.gauge(registry, () -> value.applyAsDouble(figures.get()), consumerGroup, topic));
  }

  /** Returns the age in seconds of the oldest message whose time is known. */
  private static double oldest(BacklogFigures figures) {
    return figures
        .oldest()
        .map(bornAt -> Math.max(0, Duration.between(bornAt, Instant.now()).toMillis() / 1000.0))
        .orElse(0.0);
  }

  @Override
  public void received(int count) {
    activity.received(count);
    counters.count(Metric.RECEIVED, count);
  }

  @Override
  public void acknowledged(Acknowledgement answer) {
    acknowledgements.count(answer);
  }

  @Override
  public void leaseLost() {
    counters.count(Metric.LEASES_LOST);
  }

  @Override
  public void extended(boolean accepted) {
    extensions.count(accepted);
  }

  @Override
  public void handedBack() {
    counters.count(Metric.HANDED_BACK);
  }

  @Override
  public void keeping(RawMessage first, ReturnReason reason) {
    if (keptShipments.isDue()) {
      LogEvent.KEEPING
          .line()
          .log(
              "keeping the shipment of {} in its delivery {}, because {}. This worker receives no more until it can"
                  + " process or store the shipment: see worker/docs/failures.md#deliveries-are-a-budget",
              first,
              first.deliveryAttempt(),
              switch (reason) {
                case UNPROCESSED -> "processing is interrupted";
                case NO_MEMORY -> "other messages fill the memory";
                case OVERTAKING -> "earlier messages of its queue may be waiting in the database";
              });
    }
  }

  @Override
  public void receiveFailed(Throwable failure) {
    counters.count(Metric.RECEIVE_FAILURES);
    receiveFailures
        .record(1)
        .ifPresent(count ->
            LogEvent.RECEIVE_FAILED
                .line()
                .addKeyValue("count", count)
                .log(
                    "{} failed; retrying: {}",
                    CountText.of(count, "receive call"),
                    describe(failure)));
  }

  private static String describe(Throwable failure) {
    List<Throwable> causes = Causes.of(failure);
    String rootCause = causes.getLast().toString().lines().findFirst().orElse("");
    boolean needsLibrary =
        causes.stream()
            .anyMatch(cause -> cause instanceof LinkageError && cause.toString().contains("zstd"));
    return needsLibrary ? rootCause + NATIVE_LIBRARY_ADVICE : rootCause;
  }

  @Override
  public void deliveredUnordered(List<Entry> shipment) {
    counters.count(Metric.UNORDERED_DELIVERIES, shipment.size());
    Entry first = shipment.getFirst();
    unorderedDeliveries
        .record(shipment.size())
        .ifPresent(count ->
            LogEvent.UNORDERED_DELIVERY
                .line()
                .addKeyValue("queue", first.queue().toString())
                .addKeyValue("count", count)
                .log(
                    "the broker delivered {} unordered, such as offset {} of queue {}; the worker stores"
                        + " such messages and applies them by offset. Make the consumer group ordered on"
                        + " every broker: see ops/README.md#deliveries-are-not-ordered",
                    CountText.of(count, "message"),
                    first.offset(),
                    first.queue()));
  }

  @Override
  public void storeFailed(List<Entry> shipment, Throwable cause) {
    if (storeFailures.isDue()) {
      LogEvent.UNORDERED_NOT_STORED
          .line()
          .log(
              "cannot store the unordered messages that start with {}; retrying. If the worker"
                  + " stops first, see ops/README.md#messages-are-in-the-retry-topic ({})",
              shipment.getFirst().message(),
              SqlFailures.reason(cause).orElseGet(() -> ErrorText.brief(cause)));
    }
  }

  @Override
  public void orderLost(QueueKey queue, String reason) {
    LogEvent.ORDER_LOST
        .line()
        .addKeyValue("queue", queue.toString())
        .log("pausing the consumer group, because {}", reason);
  }

  @Override
  public void blocked(QueueState queue, Duration since) {
    LogEvent.QUEUE_BLOCKED
        .line()
        .addKeyValue("topic", topic)
        .addKeyValue("queue", queue.name())
        .log(
            "blocked queue {} of topic {}: {} in it, and none was acknowledged for {}. A handler"
                + " takes that long, or another worker has the first message (see ops/README.md)",
            queue.name(),
            topic,
            CountText.of(queue.backlog(), "message"),
            DurationText.of(since));
  }

  @Override
  public void unblocked(QueueState queue, Duration after) {
    LogEvent.QUEUE_MOVES
        .line()
        .addKeyValue("topic", topic)
        .addKeyValue("queue", queue.name())
        .log(
            "queue {} of topic {} continues after {}", queue.name(), topic, DurationText.of(after));
  }

  /** Registers the gauge of the broker's dead letters. */
  public void registerDeadLetterGauge(
      DeadLetterWatch watch, BooleanSupplier isBrokerMissing, String consumerGroup) {
    Metric.BROKER_DEAD_LETTERS.gauge(
        registry,
        () -> Gauges.atLeast(Gauges.exact(watch.count()), !isBrokerMissing.getAsBoolean()),
        consumerGroup,
        topic);
  }

  public void deadLetters(String found) {
    LogEvent.BROKER_DEAD_LETTERS
        .line()
        .log(
            "{}. They have used up their deliveries, and may not be applied: see ops/README.md#rocketmq-has-dead-lettered-messages",
            found);
  }
}
