package dev.lanekeeper.worker.cli;

import dev.lanekeeper.program.broker.NameServers;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.backlog.BacklogReader;
import dev.lanekeeper.worker.backlog.BacklogWatch;
import dev.lanekeeper.worker.backlog.BlockedQueues;
import dev.lanekeeper.worker.consumer.BrokerWatch;
import dev.lanekeeper.worker.consumer.QueueProgress;
import dev.lanekeeper.worker.observe.BacklogLog;
import dev.lanekeeper.worker.observe.BacklogMetrics;
import dev.lanekeeper.worker.receive.ReceiveSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.BooleanSupplier;

/** Creates the components that monitor the broker's backlog. */
final class BacklogParts {
  private BacklogParts() {}

  /**
   * Creates the task that reads the backlog and records the offsets for a rewind.
   *
   * @param isOutage whether messages cannot move, or the database is not to be used
   */
  static BacklogWatch create(
      NameServers nameServers,
      ReceiveSettings settings,
      Database database,
      MeterRegistry registry,
      BrokerWatch brokers,
      BooleanSupplier isOutage) {
    String topic = settings.topic();
    String group = settings.consumerGroup();
    BlockedQueues queues =
        new BlockedQueues(settings.invisibleTime(), System::nanoTime, new BacklogLog(topic));

    QueueProgress progress = new QueueProgress();
    BacklogWatch watch =
        new BacklogWatch(
            new BacklogReader(nameServers, topic, group),
            queues,
            isOutage,
            states -> {
              if (!isOutage.getAsBoolean()) {
                database
                    .jdbi()
                    .useTransaction(handle -> progress.record(handle, group, topic, states));
              }
            });
    BacklogMetrics.show(
        registry, queues, watch::retryBacklog, () -> !brokers.missing().isEmpty(), group, topic);
    return watch;
  }
}
