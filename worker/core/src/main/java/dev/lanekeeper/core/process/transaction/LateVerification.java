package dev.lanekeeper.core.process.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** A connection on which a framework runs further statements when it commits. */
public interface LateVerification {
  /**
   * Sets a check to run just before the commit, after the framework has flushed pending changes and
   * run its own before-commit actions.
   *
   * @param beforeRollback runs if the commit turns into a rollback, while the framework still has
   *     the connection
   */
  void verifyBeforeCommit(Runnable check, Runnable beforeRollback);

  /** Returns the instance behind a connection, if there is one. */
  static Optional<LateVerification> of(Connection connection) {
    try {
      return connection.isWrapperFor(LateVerification.class)
          ? Optional.of(connection.unwrap(LateVerification.class))
          : Optional.empty();
    } catch (SQLException closed) {
      // isWrapperFor and unwrap fail if the connection is closed. The caller's next statement on
      // the connection then fails too, so the error is not lost.
      return Optional.empty();
    }
  }
}
