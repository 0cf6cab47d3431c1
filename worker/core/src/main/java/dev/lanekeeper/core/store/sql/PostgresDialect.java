package dev.lanekeeper.core.store.sql;

import static java.util.stream.Collectors.joining;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The SQL dialect of PostgreSQL. */
final class PostgresDialect implements Dialect {

  private static final String LOCATION =
      """
      select 'in schema "' || current_schema() || '" of database "' || current_database() || '"'
      """;

  private static final String SCHEMA = "select coalesce(:schema, current_schema())";

  private static final String MISSING_GRANT =
      """
      select case
               when place.name is null
                 then null
               when not exists (select 1 from pg_namespace where nspname = place.name)
                 then case when has_database_privilege(current_database(), 'create') then null
                           else format('create schema %1$I authorization %2$I', place.name, current_user)
                      end
               when has_schema_privilege(place.name, 'create')
                    and has_schema_privilege(place.name, 'usage')
                 then null
               else format('grant usage, create on schema %I to %I', place.name, current_user)
             end
        from (select coalesce(:schema, current_schema()) as name) place
      """;

  private static final String GRANTS =
      """
      select format('grant usage on schema %1$I to %2$I;'
                    || ' grant select, insert, update, delete on all tables in schema %1$I to %2$I;'
                    || ' grant usage on all sequences in schema %1$I to %2$I',
                    coalesce(:schema, current_schema(), 'public'), current_user)
      """;

  /**
   * Finds existing objects with the names that Lanekeeper needs. Tables share one namespace with
   * indexes, sequences and types. A single statement reads all of them, so that they come from one
   * snapshot.
   */
  private static final String CONFLICTING_NAMES =
      """
      with place as (
        select oid
          from pg_namespace
         where nspname = :schema
           and not exists (select 1 from pg_class where relnamespace = pg_namespace.oid
                                                    and relname = :history)
      )
      select case relkind when 'r' then 'table' when 'p' then 'table' when 'v' then 'view'
                          when 'm' then 'view' when 'i' then 'index' when 'S' then 'sequence'
                          else 'relation' end || ' "' || relname || '"'
        from pg_class
       where relnamespace = (select oid from place) and relname in (<names>)
      union all
      select 'type "' || typname || '"'
        from pg_type
       where typnamespace = (select oid from place) and typname in (<names>) and typrelid = 0
       order by 1 desc
      """;

  private static final String OTHER_SCHEMAS =
      """
      select quote_ident(nspname)
        from pg_class
        join pg_namespace on pg_namespace.oid = relnamespace
       cross join (select coalesce(:schema, current_schema()) as name) place
       where relname = :history
         and relkind = 'r'
         and nspname is distinct from place.name
       order by nspname
      """;

  private static final String INBOX_BYTES =
      "select pg_total_relation_size(quote_ident(current_schema()) || '.inbox')";

  private static final String TABLE_SIZES =
      """
      select relname as name, pg_total_relation_size(oid) as bytes,
             greatest(cast(reltuples as bigint), pg_stat_get_live_tuples(oid)) as row_count
        from pg_class
       where relnamespace = to_regnamespace(quote_ident(current_schema())) and relkind = 'r'
      """;

  private static final String SETTINGS =
      "select name from pg_settings where name = any(:names) and setting = :value order by name";

  private static final String ENCODING = "select current_setting('server_encoding')";

  /**
   * Counts the current connection as free. Only clients have both a database and a user, whereas
   * {@code backend_type} is hidden for other roles. Version 16 has added {@code
   * reserved_connections}.
   */
  private static final String FREE_CONNECTIONS =
      """
      select current_setting('max_connections')::int
           - current_setting('superuser_reserved_connections')::int
           - coalesce(current_setting('reserved_connections', true)::int, 0)
           - (select count(*) - 1 from pg_stat_activity
               where datid is not null and usesysid is not null)
      """;

  private static final String CONNECTION_LIMIT =
      """
      select least(nullif(rolconnlimit, -1), nullif(datconnlimit, -1))
        from pg_roles
        join pg_database on datname = current_database()
       where rolname = session_user and not rolsuper
      """;

  private static final String[] TIMEOUTS = {
    "lock_timeout", "statement_timeout", "idle_in_transaction_session_timeout"
  };

  @Override
  public DatabaseProduct product() {
    return DatabaseProduct.POSTGRESQL;
  }

  @Override
  public boolean bindsArrays() {
    return true;
  }

  @Override
  public String inboxAddress() {
    return "ctid";
  }

  @Override
  public String whereInboxAddresses() {
    return " where ctid = any(cast(array[<addresses>] as tid[]))";
  }

  @Override
  public String upsert(List<String> key, List<String> changed) {
    return "insert into %s (%s) %s on conflict ("
        + String.join(", ", key)
        + ") do update set "
        + changed.stream().map(name -> name + " = excluded." + name).collect(joining(", "));
  }

  @Override
  public void disableParallelQueries(Handle handle) {
    handle.execute("set local max_parallel_workers_per_gather = 0");
  }

  @Override
  public TransactionCheck transactionCheck() {
    return TransactionCheck.INBOX_ROW;
  }

  @Override
  public String clock() {
    return "clock_timestamp()";
  }

  /** A primary that is only set to read-only has all its commits. */
  @Override
  public ServerState serverState(Handle handle) {
    return handle
        .createQuery("select " + clock() + ", pg_is_in_recovery()")
        .map((row, _) -> new ServerState(row.getTimestamp(1).toInstant(), row.getBoolean(2)))
        .one();
  }

  /** See https://www.postgresql.org/docs/current/errcodes-appendix.html. */
  @Override
  public Optional<EnvironmentFailure> environmentFailure(SQLException failure) {
    return switch (String.valueOf(failure.getSQLState())) {
      case "25006" -> // read_only_sql_transaction: a primary that became a standby
          Optional.of(EnvironmentFailure.UNAVAILABLE);
      case "55P03" -> // lock_not_available
          Optional.of(EnvironmentFailure.CONTENTION);
      case "57014", // query_canceled
          "25P03", // idle_in_transaction_session_timeout
          "25P04" -> // transaction_timeout
          Optional.of(EnvironmentFailure.TIMEOUT);
      case "53400" -> // configuration_limit_exceeded: temp_file_limit, which concerns one session
          isServerFailure(failure) ? Optional.of(EnvironmentFailure.TIMEOUT) : Optional.empty();
      case "0A000" -> // feature_not_supported
          isStalePlan(failure) ? Optional.of(EnvironmentFailure.TABLE_CHANGED) : Optional.empty();
      case "XX000" -> // internal_error
          SqlFailures.isStaleType(failure)
              ? Optional.of(EnvironmentFailure.TABLE_CHANGED)
              : Optional.empty();
      default ->
          isServerFailure(failure) ? Optional.of(EnvironmentFailure.UNAVAILABLE) : Optional.empty();
    };
  }

  /**
   * Returns whether the state's class is insufficient resources, operator intervention or system
   * error. An exception with an error code comes from another database, where routines may use
   * these classes for their own errors.
   */
  private static boolean isServerFailure(SQLException failure) {
    return failure.getErrorCode() == 0
        && Stream.of("53", "57", "58").anyMatch(String.valueOf(failure.getSQLState())::startsWith);
  }

  /**
   * Returns whether the failure is "cached plan must not change result type". Checks the name of
   * the server routine that raised it, because the text may be translated. After this error, the
   * driver prepares the connection's statements again.
   */
  private static boolean isStalePlan(SQLException failure) {
    // Use reflection, because the application chooses the driver, whose classes may be absent.
    try {
      Object error = failure.getClass().getMethod("getServerErrorMessage").invoke(failure);
      return error != null
          && "RevalidateCachedQuery".equals(error.getClass().getMethod("getRoutine").invoke(error));
    } catch (ReflectiveOperationException otherDriver) {
      return false;
    }
  }

  @Override
  public OptionalLong inboxBytes(Handle handle) {
    return OptionalLong.of(handle.createQuery(INBOX_BYTES).mapTo(Long.class).one());
  }

  @Override
  public Optional<String> tableSizesQuery() {
    return Optional.of(TABLE_SIZES);
  }

  @Override
  public String describeLocation(Handle handle) {
    return handle.createQuery(LOCATION).mapTo(String.class).one();
  }

  @Override
  public Optional<String> schema(Handle handle, @Nullable String configuredSchema) {
    return text(handle, SCHEMA, configuredSchema);
  }

  @Override
  public Optional<String> missingGrant(Handle handle, @Nullable String configuredSchema) {
    return text(handle, MISSING_GRANT, configuredSchema);
  }

  @Override
  public boolean isPermissionDenied(SQLException failure) {
    return "42501".equals(failure.getSQLState()); // insufficient_privilege
  }

  @Override
  public Optional<String> grants(Handle handle, @Nullable String configuredSchema) {
    return text(handle, GRANTS, configuredSchema);
  }

  @Override
  public String conflictingNamesQuery() {
    return CONFLICTING_NAMES;
  }

  @Override
  public List<String> otherSchemas(
      Handle handle, @Nullable String configuredSchema, String history) {
    return handle
        .createQuery(OTHER_SCHEMAS)
        .bind("schema", configuredSchema)
        .bind("history", history)
        .mapTo(String.class)
        .list();
  }

  @Override
  public Optional<String> sessionQuery() {
    return Optional.of("select pg_backend_pid()");
  }

  @Override
  public List<Problem> sessionProblems(Handle handle) {
    List<Problem> problems = new ArrayList<>();
    if (!settings(handle, "on", "transaction_read_only").isEmpty()) {
      problems.add(
          new Problem(
              "the database is read-only",
              "nothing can be recorded",
              Phrase.format(
                  "wait for the end of a failover, or name the primary: %s "
                      + "'jdbc:postgresql://HOST/DATABASE?targetServerType=primary'",
                  CommandOption.DB),
              /* canPass= */ true));
    }
    for (String timeout : settings(handle, "0", TIMEOUTS)) {
      problems.add(
          new Problem(
              timeout + " is lost between worker and database",
              "a worker that hangs could lock a group's row forever",
              Phrase.format("behind a pooler, add %s shared", CommandOption.DB_SESSIONS)));
    }
    return problems;
  }

  @Override
  public List<Problem> compatibilityProblems(Handle handle) {
    String encoding = handle.createQuery(ENCODING).mapTo(String.class).one();
    return encoding.equals("UTF8")
        ? List.of()
        : List.of(
            new Problem(
                "the database has the encoding " + encoding + ", and should be in UTF-8",
                "a message blocks its queue if the database cannot store its group, keys or"
                    + " properties",
                "dump the database, and restore it into one from:"
                    + " createdb -E UTF8 -T template0 NAME"));
  }

  @Override
  public Optional<ServerZone> serverZone(Handle handle, Optional<String> hiddenName) {
    return hiddenName.map(name -> PostgresServerZone.read(handle, name, now(handle)));
  }

  /** The driver gives each session the zone of the JVM. */
  @Override
  public boolean shiftsTimes(Handle handle, ServerZone zone) {
    return !zone.agreesWith(ZoneId.systemDefault());
  }

  @Override
  public String durability() {
    return "commits are on disk when they return";
  }

  @Override
  public List<Problem> durabilityProblems(Handle handle) {
    List<String> off = settings(handle, "off", "fsync", "full_page_writes");
    return off.isEmpty()
        ? List.of()
        : List.of(
            new Problem(
                "PostgreSQL runs with " + String.join(", ", off) + " off",
                "a crash of its machine can forget messages that were acknowledged",
                "psql -c 'alter system set "
                    + String.join(" = on' -c 'alter system set ", off)
                    + " = on' -c 'select pg_reload_conf()'"));
  }

  @Override
  public List<Problem> connectionProblems(Handle handle, int poolSize) {
    long free = handle.createQuery(FREE_CONNECTIONS).mapTo(Long.class).one();
    return Problem.ofConnections(
        free,
        poolSize,
        Phrase.format(
            "psql -c 'alter system set max_connections = N' and restart, or a smaller %s or %s",
            CoreSettings.CONCURRENCY, CoreSettings.DB_POOL_SIZE));
  }

  @Override
  public Optional<Long> connectionLimit(Handle handle) {
    return handle.createQuery(CONNECTION_LIMIT).mapTo(Long.class).findOne();
  }

  private static Optional<String> text(Handle handle, String sql, @Nullable String schema) {
    return handle.createQuery(sql).bind("schema", schema).mapTo(String.class).findOne();
  }

  private static List<String> settings(Handle handle, String value, String... names) {
    return handle
        .createQuery(SETTINGS)
        .bind("value", value)
        .bind("names", names)
        .mapTo(String.class)
        .list();
  }
}
