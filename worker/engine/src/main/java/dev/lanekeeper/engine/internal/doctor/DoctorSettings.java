package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.store.consumer.ConsumerNames;

/** The settings that {@code doctor} checks against the broker and the database. Immutable. */
public record DoctorSettings(ConsumerSettings settings) {
  /**
   * Returns the configuration of one topic.
   *
   * @param name the name under which the topic is stored; see {@link ConsumerNames}
   * @param databaseFlags the flags that select the database in suggested commands
   */
  public CheckContext checkContext(
      String topic,
      String name,
      BrokerConnection broker,
      boolean isEmbedded,
      String databaseFlags) {
    return new CheckContext(
        topic,
        name,
        settings.retention(),
        settings.filter(),
        settings.mode(),
        settings.concurrency(),
        PoolSizes.of(settings),
        settings.maxAttempts(),
        settings.receiving(topic, ConsumerNames.groupOf(name)).invisibleTime(),
        settings.migrates(isEmbedded),
        databaseFlags,
        settings.retention().map(checked -> settings.get(CoreSettings.REDELIVERY_HORIZON)),
        settings.nameServers(broker));
  }
}
