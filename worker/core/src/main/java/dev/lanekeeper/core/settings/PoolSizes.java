package dev.lanekeeper.core.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.sql.Dialect;

/** Relates the size of a connection pool to the number of handlers. Stateless. */
public final class PoolSizes {
  /**
   * The number of connections that handlers never take. They are reserved for storing deferred
   * messages, for maintenance and for outage recovery.
   */
  private static final int RESERVED_CONNECTIONS = 1;

  private static final int MIN_SIZE = RESERVED_CONNECTIONS + 1;

  /**
   * The number of connections that a default pool has in addition to one per handler. They are used
   * for held messages and maintenance.
   */
  private static final int EXTRA_CONNECTIONS = 3;

  private PoolSizes() {}

  /** Returns the configured size, or the size that suits the concurrency. */
  public static int of(ConsumerSettings settings) {
    return settings.poolSize().orElse(settings.concurrency() + EXTRA_CONNECTIONS);
  }

  /** Returns how many handlers can run at once without waiting for a connection. */
  public static int handlers(DatabaseProduct product, int concurrency, int connections) {
    return Dialect.of(product).hasOneTransactionAtATime()
        ? 1
        : Math.min(concurrency, forHandlers(connections));
  }

  /** Returns how many connections of a pool handlers may take. */
  public static int forHandlers(int connections) {
    return connections - RESERVED_CONNECTIONS;
  }

  static int requireValid(int size) {
    if (size < MIN_SIZE) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          Phrase.format(
              "%s has to be at least %s, not %s", CoreSettings.DB_POOL_SIZE, MIN_SIZE, size));
    }
    return size;
  }
}
