package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.engine.internal.backlog.BacklogReader;
import dev.lanekeeper.engine.internal.backlog.BacklogWatch;
import dev.lanekeeper.engine.internal.backlog.BlockedQueues;
import dev.lanekeeper.engine.internal.message.QueueOffset;
import dev.lanekeeper.engine.internal.receive.ReceiveSettings;
import dev.lanekeeper.engine.internal.restore.LossGuard;
import dev.lanekeeper.engine.internal.store.consumer.BrokerWatch;
import dev.lanekeeper.engine.internal.telemetry.BrokerEvents;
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
      BrokerEvents events,
      BrokerWatch brokers,
      BooleanSupplier isOutage) {
    String topic = settings.topic();
    String group = settings.consumerGroup();
    BlockedQueues queues = new BlockedQueues(settings.invisibleTime(), System::nanoTime, events);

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
    events.registerBacklogGauges(
        queues, watch::retryBacklog, () -> !brokers.missing().isEmpty(), group);
    return watch;
  }
}
