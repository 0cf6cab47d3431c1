package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.outbox.UnsentEvent;
import java.sql.SQLException;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a group's unsent events to a report, if the database user may read the outbox. Stateless.
 */
final class OutboxLookup {
  private static final Logger log = LoggerFactory.getLogger(OutboxLookup.class);
  private static final String SAVEPOINT = "before_outbox";

  private OutboxLookup() {}

  /** Returns the result of {@link UnsentEvent#ofGroup}, or nothing if that is denied. */
  static List<UnsentEvent> unsent(Handle handle, String messageGroup, int limit) {
    return handle.inTransaction(transaction -> {
      // On PostgreSQL, a denial would end the report's transaction.
      transaction.savepoint(SAVEPOINT);
      try {
        return UnsentEvent.ofGroup(transaction, messageGroup, limit);
      } catch (JdbiException failure) {
        if (!(failure.getCause() instanceof SQLException cause
            && Dialect.of(transaction).isPermissionDenied(cause))) {
          throw failure;
        }
        transaction.rollbackToSavepoint(SAVEPOINT);
        log.warn("unsent events are not shown; grant select on the outbox's tables to see them");
        return List.of();
      }
    });
  }
}
