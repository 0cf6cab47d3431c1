package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A connection that can refuse calls which would end its transaction. This catches common mistakes
 * in handlers, but is not a guarantee: a stored procedure or the unwrapped connection bypasses the
 * guard. Not thread-safe.
 */
public interface GuardedConnection extends Connection {
  /** Starts to refuse calls that commit or roll back, and to record failures. */
  void startGuard();

  /**
   * Allows all calls again.
   *
   * @return the first failure since {@link #startGuard} after which the transaction must not
   *     commit, whether or not it was caught
   */
  Optional<SQLException> stopGuard();
}
