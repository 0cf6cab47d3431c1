package dev.lanekeeper.engine;

import java.sql.Connection;

/**
 * Connects a framework's transaction manager, so that the application's own data access commits
 * together with the inbox. The engine decides when to begin, commit and roll back; the provider
 * performs these operations. The provider is used only for transactions in which a handler may run.
 * Implementations must be thread-safe.
 */
@FunctionalInterface
public interface TransactionProvider {
  /**
   * Begins a new {@code READ COMMITTED} transaction on the engine's data source. The engine then
   * calls either {@link Transaction#commit} or {@link Transaction#rollback}, once and in the same
   * thread.
   *
   * @throws Exception if the transaction cannot begin; this does not count as an attempt
   */
  Transaction begin(Callbacks callbacks) throws Exception;

  /**
   * An open transaction. Both {@link #commit} and {@link #rollback} must release its connection,
   * even if they throw.
   */
  interface Transaction {
    /**
     * Returns the transaction's connection. The engine sets its timeouts, and aborts it if a
     * handler hangs.
     */
    Connection connection();

    /**
     * Runs the framework's before-commit actions, flushes, calls {@link Callbacks#beforeCommit} and
     * {@link Callbacks#beforeCompletion}, and commits. Exceptions from after-commit actions must
     * not propagate to the caller.
     *
     * @throws Exception if the transaction was rolled back instead, or its result is unknown
     */
    void commit() throws Exception;

    /** Rolls back. */
    void rollback() throws Exception;
  }

  /** The engine's callbacks, which {@link Transaction#commit} must call. */
  interface Callbacks {
    /**
     * Verifies the transaction after the application's last statement. If this throws, roll back.
     */
    void beforeCommit();

    /**
     * Restores the session's settings. Call it while the transaction still has its connection, also
     * if the commit turns into a rollback. Never throws, and may be called repeatedly.
     */
    void beforeCompletion();
  }
}
