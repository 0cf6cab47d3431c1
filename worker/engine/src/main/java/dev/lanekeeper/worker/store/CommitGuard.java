package dev.lanekeeper.worker.store;

import dev.lanekeeper.worker.message.QueueOffset;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.config.JdbiConfig;

/**
 * Protects the transactions of messages against a database that has lost commits. A worker installs
 * its guard in Jdbi's configuration, so that every handle has it. Implementations are thread-safe.
 */
public interface CommitGuard {

  /** Returns the guard of a handle; empty in commands, which receive no messages. */
  static Optional<CommitGuard> of(Handle handle) {
    return handle.getConfig(Config.class).guard;
  }

  /** Guards all handles that are opened from now on. */
  default void installIn(Jdbi jdbi) {
    jdbi.getConfig(Config.class).guard = Optional.of(this);
  }

  /**
   * Checks the database, if this connection is new. Writes nothing.
   *
   * @throws dev.lanekeeper.api.EnvironmentException if commits are lost
   */
  void requireNoLoss(Handle handle);

  /** Expects the message's inbox row to exist once the handle's transaction has committed. */
  void expectApplied(Handle handle, IncomingMessage message);

  /** Expects the offset to be recorded once the handle's transaction has committed. */
  void expectSettled(Handle handle, QueueOffset offset);

  /** Holds the guard in Jdbi's configuration. */
  final class Config implements JdbiConfig<Config> {
    private Optional<CommitGuard> guard = Optional.empty();

    @Override
    public Config createCopy() {
      Config copy = new Config();
      copy.guard = guard;
      return copy;
    }
  }
}
