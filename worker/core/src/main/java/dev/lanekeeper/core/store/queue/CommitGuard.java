package dev.lanekeeper.core.store.queue;

import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.IncomingMessage;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.config.JdbiConfig;

/**
 * Prevents messages from being processed on a database that has lost commits, such as after a
 * restore or a failover. A worker installs its guard in Jdbi's configuration, so that every handle
 * has it. Implementations are thread-safe.
 */
public interface CommitGuard {

  /** Returns the guard of a handle; empty in operator commands, which receive no messages. */
  static Optional<CommitGuard> of(Handle handle) {
    return handle.getConfig(Config.class).guard;
  }

  /** Installs this guard for all handles that are opened from now on. */
  default void installIn(Jdbi jdbi) {
    jdbi.getConfig(Config.class).guard = Optional.of(this);
  }

  /**
   * Checks the database for lost commits, if this connection is new. Writes nothing.
   *
   * @throws dev.lanekeeper.api.EnvironmentException if commits are lost
   */
  void requireNoLoss(Handle handle);

  /**
   * Remembers the message once the handle's transaction commits, so that later checks can verify
   * that its inbox row still exists.
   */
  void expectApplied(Handle handle, IncomingMessage message);

  /**
   * Remembers the queue offset once the handle's transaction commits, so that later checks can
   * verify that it is still recorded.
   */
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
