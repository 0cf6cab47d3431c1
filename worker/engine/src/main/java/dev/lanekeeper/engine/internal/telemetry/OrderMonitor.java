package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.receive.order.OrderListener;
import dev.lanekeeper.engine.internal.receive.order.QueueOrder;
import dev.lanekeeper.engine.internal.store.QueueKey;
import dev.lanekeeper.engine.internal.store.UnorderedMessages.Entry;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Logs and counts messages that the broker delivered without its ordering guarantee. Thread-safe.
 */
public final class OrderMonitor implements OrderListener {
  private final MeterRegistry registry;
  private final Counter deliveries;
  private final LogThrottle deliveryLines;
  private final LogThrottle failureLines;

  public OrderMonitor(MeterRegistry registry, LongSupplier nanoTime) {
    this.registry = registry;
    this.deliveries = Metric.UNORDERED_DELIVERIES.counter(registry);
    this.deliveryLines = new LogThrottle(nanoTime);
    this.failureLines = new LogThrottle(nanoTime);
  }

  /** Registers the gauge for the number of such messages that wait in the database. */
  public void registerGauges(QueueOrder order) {
    Metric.UNORDERED_STORED.gauge(registry, order::storedCount);
  }

  @Override
  public void deliveredUnordered(List<Entry> batch) {
    deliveries.increment(batch.size());
    Entry first = batch.get(0);
    deliveryLines
        .record(batch.size())
        .ifPresent(
            count ->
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
  public void storeFailed(List<Entry> batch, Throwable cause) {
    if (failureLines.record(1).isPresent()) {
      LogEvent.UNORDERED_NOT_STORED
          .line()
          .log(
              "cannot store the unordered batch that starts with {}; retrying. If the worker"
                  + " stops first, see ops/README.md#messages-are-in-the-retry-topic ({})",
              batch.get(0).message(),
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
}
