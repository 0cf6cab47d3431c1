package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/**
 * Provides access to the database with the outbox, a table whose rows are relayed to RocketMQ as
 * messages.
 */
@FunctionalInterface
public interface OutboxDatabase {
  /**
   * Returns the database, and connects if necessary.
   *
   * @throws ProgramException if the database is unreachable
   */
  SqlDatabase open();

  /** Discards possibly broken connections after a failure. */
  default void invalidate() {}

  /** Throws a {@link JdbiException} if the database has no outbox. */
  default void probe() {
    open()
        .jdbi()
        .useHandle(handle ->
            handle.createQuery("select count(*) from outbox_relay").mapTo(Long.class).one());
  }

  /**
   * Runs a database operation. Reports an outage as a checked exception, so that the caller
   * retries.
   *
   * @throws UnreachableException if the database cannot be opened
   * @throws JdbiException if a statement fails
   */
  default <T> T execute(Function<Handle, T> work) throws UnreachableException {
    SqlDatabase database;
    try {
      database = open();
    } catch (ProgramException failure) {
      throw new UnreachableException(failure);
    }
    return database.jdbi().withHandle(work::apply);
  }
}
