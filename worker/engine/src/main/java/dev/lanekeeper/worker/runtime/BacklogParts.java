package dev.lanekeeper.worker.runtime;

import dev.lanekeeper.program.broker.NameServers;
import dev.lanekeeper.worker.backlog.BacklogReader;
import dev.lanekeeper.worker.backlog.BacklogWatch;
import dev.lanekeeper.worker.backlog.BlockedQueues;
import dev.lanekeeper.worker.consumer.BrokerWatch;
import dev.lanekeeper.worker.loss.LossGuard;
import dev.lanekeeper.worker.message.QueueOffset;
import dev.lanekeeper.worker.observe.BacklogLog;
import dev.lanekeeper.worker.observe.BacklogMetrics;
import dev.lanekeeper.worker.receive.ReceiveSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** Creates the components that monitor the broker's backlog. */
final class BacklogParts {
  private BacklogParts() {}

  /**
   * Creates the task that periodically reads the backlog from the brokers. It also reports each
   * queue's acknowledged offset to the {@link LossGuard}, which compares it with the database to
   * detect lost commits.
   *
   * @param isOutage whether receiving or processing has an outage, or the consumer group is paused.
   *     While this is true, a queue that does not advance is not reported as blocked, and no
   *     offsets are passed to the guard
   */
  static BacklogWatch create(
      NameServers nameServers,
      ReceiveSettings settings,
      LossGuard guard,
      MeterRegistry registry,
      BrokerWatch brokers,
      BooleanSupplier isOutage) {
    String topic = settings.topic();
    String group = settings.consumerGroup();
    BlockedQueues queues =
        new BlockedQueues(settings.invisibleTime(), System::nanoTime, new BacklogLog(topic));

    BacklogWatch watch =
        new BacklogWatch(
            new BacklogReader(nameServers, topic, group),
            queues,
            isOutage,
            states -> {
              if (!isOutage.getAsBoolean()) {
                Instant now = Clock.systemUTC().instant();
                states.forEach(
                    state ->
                        guard.acknowledgedBelow(
                            new QueueOffset(state.name(), state.consumerOffset()),
                            state.oldest().orElse(now)));
              }
            });
    BacklogMetrics.registerGauges(
        registry, queues, watch::retryBacklog, () -> !brokers.missing().isEmpty(), group, topic);
    return watch;
  }
}
