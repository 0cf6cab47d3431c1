package dev.lanekeeper.core.shared;

import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.lane.Capacity;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.PoolSizes;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Divides a connection pool between the consumers that use it and the application. By default, the
 * handlers of all consumers together use half of it. The other half is for the application, and for
 * handlers that nest transactions. Thread-safe.
 */
public final class SharedPool {
  private final Capacity.Pool connections = new Capacity.Pool();
  private final int consumers;
  private final int withDefaults;
  private final int configured;

  /** Creates an instance for consumers with the settings that the user has given. */
  public SharedPool(List<ConsumerSettings> settings) {
    int[] given =
        settings.stream()
            .filter(each -> each.values().containsKey(CoreSettings.CONCURRENCY))
            .mapToInt(ConsumerSettings::concurrency)
            .toArray();
    this.consumers = settings.size();
    this.withDefaults = consumers - given.length;
    this.configured = IntStream.of(given).sum();
  }

  public static int defaultConcurrency(int poolSize) {
    return Math.max(1, poolSize / 2);
  }

  /** Returns a consumer's share. The last connection is left to one that has none. */
  public Capacity.Share share(int poolSize) {
    int limit = budgetFor(poolSize);
    return new Capacity.Share(
        connections, consumers > 1 && limit > Math.max(2, configured) ? limit - 1 : limit, limit);
  }

  /** Returns half of the pool, or more if the user has set a higher concurrency. */
  public int budgetFor(int poolSize) {
    int half = defaultConcurrency(poolSize);
    int wanted = configured + (half * withDefaults + consumers - 1) / consumers;
    return Math.min(Math.max(half, wanted), PoolSizes.forHandlers(poolSize));
  }
}
