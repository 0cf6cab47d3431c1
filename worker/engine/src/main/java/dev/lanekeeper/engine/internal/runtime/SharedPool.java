package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.lane.Capacity;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.settings.EngineSetting;
import dev.lanekeeper.engine.internal.settings.PoolSizes;
import dev.lanekeeper.engine.internal.store.Dialect;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides a connection pool between the consumers that use it and the application. By default, the
 * handlers of all consumers together use half of it. The other half is for the application, and for
 * handlers that nest transactions. Thread-safe.
 */
final class SharedPool {
  private static final Logger log = LoggerFactory.getLogger(SharedPool.class);

  private final Capacity.Pool connections = new Capacity.Pool();
  private final List<ConsumerSettings> consumers;
  private final Set<String> paused = new HashSet<>();

  /** Creates an instance for consumers with the settings that the user has given. */
  SharedPool(List<ConsumerSettings> consumers) {
    this.consumers = List.copyOf(consumers);
  }

  static int defaultConcurrency(int poolSize) {
    return Math.max(1, poolSize / 2);
  }

  /** Returns the share of the consumer with the given settings, which include the pool's size. */
  Capacity.Share share(ConsumerSettings settings) {
    int poolSize = PoolSizes.of(settings);
    return new Capacity.Share(connections, budgetFor(poolSize), PoolSizes.forHandlers(poolSize));
  }

  /** Returns half of the pool, or more if the user has set a higher concurrency. */
  int budgetFor(int poolSize) {
    int half = defaultConcurrency(poolSize);
    int equalPart = Math.max(1, half / consumers.size());
    int wanted =
        consumers.stream()
            .mapToInt(each -> each.withDefault(EngineSetting.CONCURRENCY, equalPart).concurrency())
            .sum();
    return Math.min(Math.max(half, wanted), PoolSizes.forHandlers(poolSize));
  }

  /** Records whether a consumer is paused, and returns whether all of them are. */
  synchronized boolean areAllPaused(ConsumerDefinition consumer, boolean isPaused) {
    if (isPaused) {
      paused.add(consumer.label());
    } else {
      paused.remove(consumer.label());
    }
    return paused.size() == consumers.size();
  }

  /** Logs how many messages a consumer handles at once, as a warning if groups are not isolated. */
  void logConcurrency(
      ConsumerDefinition consumer, ConsumerSettings settings, SqlDatabase database) {
    int poolSize = PoolSizes.of(settings);
    int handlers =
        consumer.isTransactional()
            ? PoolSizes.handlers(database.product(), settings.concurrency(), poolSize)
            : settings.concurrency();
    log.info(
        "consumer group {} has a concurrency of {}; the handlers on its pool share {} of {} connections",
        consumer.label(),
        handlers,
        budgetFor(poolSize),
        poolSize);
    if (handlers == 1 && !Dialect.of(database.product()).hasOneTransactionAtATime()) {
      log.warn(
          consumer
              .spelling()
              .apply(
                  "consumer group {} handles one message at a time, so a slow message delays all groups; use a pool of 4 or more connections, and a --concurrency of 2 or more"),
          consumer.label());
    }
  }
}
