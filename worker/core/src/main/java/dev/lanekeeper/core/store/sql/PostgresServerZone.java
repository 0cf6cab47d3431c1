package dev.lanekeeper.core.store.sql;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Finds the default time zone of a PostgreSQL database. The driver replaces it with the JVM's at
 * login, so no session shows it, and it must be read from where it is configured. Stateless.
 *
 * <p>Every user can read a zone that is set for the role or the database. Only a superuser can read
 * that of the whole server; for others, this class assumes {@code log_timezone}.
 */
final class PostgresServerZone {
  private static final String OF_ROLE_OR_DATABASE =
      """
      select split_part(setting, '=', 2)
        from (select setrole, setdatabase, unnest(setconfig) as setting from pg_db_role_setting) settings
       where lower(setting) like 'timezone=%'
         and setrole in (0, (select oid from pg_roles where rolname = session_user))
         and setdatabase in (0, (select oid from pg_database where datname = current_catalog))
       order by setrole desc, setdatabase desc
      """;

  private static final String MAY_READ_FILES =
      """
      select has_table_privilege('pg_file_settings', 'select')
             and has_function_privilege('pg_show_all_file_settings()', 'execute')
             and has_function_privilege('pg_read_file(text)', 'execute')
      """;

  /** Has no row unless the server was started with an option such as {@code -c timezone=PRC}. */
  private static final String OF_COMMAND_LINE =
      """
      select (regexp_matches(pg_read_file('postmaster.opts'), '.*"(-c *|--|)timezone=([^"]+)"', 'i'))[2]
      """;

  private static final String OF_FILES =
      """
      select setting
        from pg_file_settings
       where lower(name) = 'timezone' and error is null
       order by seqno desc
      """;

  /** Every user may read this setting, and {@code initdb} gives both the same value. */
  private static final String OF_LOG = "select current_setting('log_timezone')";

  private static final String OF_SESSION = "select current_setting('timezone')";
  private static final String SET = "select set_config('timezone', ?, true)";
  private static final String OFFSET = "select date_part('timezone', to_timestamp(?))";

  private static final String DOUBT =
      "judging by log_timezone; check it with 'show timezone' in psql";

  private PostgresServerZone() {}

  /** Returns the zone. The caller provides a transaction. */
  static ServerZone read(Handle handle, Instant now) {
    Optional<String> configured = first(handle, OF_ROLE_OR_DATABASE).or(() -> ofFiles(handle));
    String name = configured.or(() -> first(handle, OF_LOG)).orElseThrow();
    // "at time zone" would read some values differently than the setting does, such as 8 and CET.
    String own = first(handle, OF_SESSION).orElseThrow();
    setZone(handle, name);
    Map<Instant, ZoneOffset> offsets =
        ServerZone.offsetsOfAYear(
            now, moment -> handle.select(OFFSET, moment.getEpochSecond()).mapTo(int.class).one());
    setZone(handle, own);
    return new ServerZone(
        name, offsets, configured.isPresent() ? Optional.empty() : Optional.of(DOUBT));
  }

  private static Optional<String> ofFiles(Handle handle) {
    return handle.select(MAY_READ_FILES).mapTo(boolean.class).one()
        ? first(handle, OF_COMMAND_LINE).or(() -> first(handle, OF_FILES))
        : Optional.empty();
  }

  private static void setZone(Handle handle, String name) {
    handle.select(SET, name).mapTo(String.class).one();
  }

  private static Optional<String> first(Handle handle, String query) {
    return handle.select(query).mapTo(String.class).findFirst();
  }
}
