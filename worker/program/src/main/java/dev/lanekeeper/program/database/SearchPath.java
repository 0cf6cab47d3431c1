package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.config.JdbiConfig;

/**
 * Switches PostgreSQL's search path, because Lanekeeper and the application may have tables of the
 * same name. Lanekeeper's statements search its own schema first, and a handler's statements search
 * the application's schemas first. Does nothing if no schema is configured.
 *
 * <p>Uses {@code set_config}, because {@code set search_path} makes the driver discard its prepared
 * statements. An instance belongs to a {@code Jdbi} and does not change after the database is open.
 */
public final class SearchPath implements JdbiConfig<SearchPath> {
  private static final String INITIALIZE =
      """
      select set_config('search_path',
                        concat_ws(', ', ?,
                                  nullif(set_config('lanekeeper.application_path',
                                                    current_setting('search_path'), false), '')),
                        false)
      """;

  private static final String LANEKEEPER_FIRST =
      """
      select set_config('search_path',
                        concat_ws(', ', :schema,
                                  nullif(current_setting('lanekeeper.application_path'), '')),
                        true)
      """;

  private static final String APPLICATION_FIRST =
      """
      select set_config('search_path',
                        concat_ws(', ', nullif(current_setting('lanekeeper.application_path'), ''),
                                  :schema),
                        true)
      """;

  private Optional<SchemaName> schema = Optional.empty();

  /** Work that runs with the application's search path. */
  public interface Work<T, X extends Exception> {
    T run() throws X;
  }

  /** Puts the schema first in the search path of a new session. */
  static void open(Connection connection, SchemaName schema) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(INITIALIZE)) {
      statement.setString(1, schema.identifier());
      statement.execute();
    }
  }

  void setSchema(Optional<SchemaName> schema) {
    this.schema = schema;
  }

  /**
   * Runs work with the application's schemas first in the search path.
   *
   * @param handle a handle with an open transaction, which the caller rolls back if the work throws
   */
  public static <T, X extends Exception> T asApplication(Handle handle, Work<T, X> work) throws X {
    if (MariaDbTranslator.isUsedBy(handle)) {
      return MariaDbTranslator.untranslated(handle, work);
    }
    Optional<SchemaName> own = handle.getConfig(SearchPath.class).schema;
    if (own.isEmpty()) {
      return work.run();
    }
    set(handle, APPLICATION_FIRST, own.get());
    T result = work.run();
    if (handle.isInTransaction()) {
      set(handle, LANEKEEPER_FIRST, own.get());
    }
    return result;
  }

  private static void set(Handle handle, String path, SchemaName schema) {
    handle.createQuery(path).bind("schema", schema.identifier()).mapTo(String.class).one();
  }

  @Override
  public SearchPath createCopy() {
    SearchPath copy = new SearchPath();
    copy.schema = schema;
    return copy;
  }
}
