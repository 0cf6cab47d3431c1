package dev.lanekeeper.common.jdbc;

import java.sql.SQLException;
import java.util.function.Function;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Makes PostgreSQL read pages in the order of an index, as {@code force index} does on MariaDB. If
 * its statistics miss a backlog, it would otherwise read and sort the whole backlog for each page.
 * Stateless.
 */
public final class IndexScans {
  /** A plan that cannot avoid a sort gets a huge cost, which would start the JIT compiler. */
  private static final String SETTINGS =
      """
      select set_config('enable_sort', 'off', true), set_config('enable_seqscan', 'off', true),
             set_config('jit', 'off', true)
      """;

  private IndexScans() {}

  /** Runs statements in a transaction of a new handle. */
  public static <T> T call(Jdbi jdbi, Function<Handle, T> statements) {
    return jdbi.withHandle(handle -> call(handle, statements));
  }

  /** Runs statements in a transaction. The settings end with it. */
  public static <T> T call(Handle handle, Function<Handle, T> statements) {
    return handle.inTransaction(transaction -> {
      if (isPostgres(transaction)) {
        transaction.createQuery(SETTINGS).mapTo(String.class).one();
      }
      return statements.apply(transaction);
    });
  }

  public static boolean isPostgres(Handle handle) {
    try {
      return handle.getConnection().getMetaData().getDatabaseProductName().equals("PostgreSQL");
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }
}
