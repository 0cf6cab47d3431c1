package dev.lanekeeper.core.store.sql;

import static java.util.stream.Collectors.joining;

import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The SQL dialect of MariaDB and MySQL, in which a schema is the same as a database. */
final class MariaDbDialect implements Dialect {

  private static final String CONFLICTING_NAMES =
      """
      select concat('table "', table_name, '"')
        from information_schema.tables
       where table_schema = :schema
         and table_name in (<names>)
         and not exists (select 1
                           from information_schema.tables history
                          where history.table_schema = :schema
                            and history.table_name = :history)
       order by 1
      """;

  private static final String OTHER_SCHEMAS =
      """
      select table_schema
        from information_schema.tables
       where table_name = :history
         and table_schema <> coalesce(:schema, database(), '')
       order by table_schema
      """;

  private static final String GRANTS =
      """
      select concat('grant ', :rights, ' on `', coalesce(:schema, database()),
                    '`.* to ''', replace(current_user(), '@', '''@'''), '''')
      """;

  private static final String TABLE_SIZES =
      """
      select table_name as name, data_length + index_length as bytes, table_rows as row_count
        from information_schema.tables
       where table_schema = current_schema and table_type = 'BASE TABLE'
      """;

  private static final String INBOX_BYTES =
      """
      select data_length + index_length
        from information_schema.tables
       where table_schema = current_schema and table_name = 'inbox'
      """;

  /**
   * Returns a row if the binary log is statement-based. Does not fail if the variable {@code
   * binlog_format} is absent, because MySQL plans to remove it and keep only row-based logging.
   */
  private static final String STATEMENT_LOG =
      "show variables where variable_name = 'binlog_format' and value = 'STATEMENT'";

  /** The system's zone has only an abbreviation, which can stand for several zones. */
  private static final String SERVER_ZONE =
      """
      select if(@@global.time_zone = 'SYSTEM', concat('SYSTEM (', @@system_time_zone, ')'),
                @@global.time_zone)
      """;

  private static final String SERVER_OFFSET =
      "select timestampdiff(second, :moment, convert_tz(:moment, '+00:00', @@global.time_zone))";

  private static final String EPOCH_SECOND = "select floor(unix_timestamp(?))";

  /**
   * The SQL states with which the server reports failures of the environment. A routine can signal
   * the same error codes with a state of its own.
   */
  private static final Set<String> SERVER_STATES =
      Set.of("HY000", "08S01", "40000", "40001", "70100");

  private static final String USED_CONNECTIONS = "show global status like 'Threads_connected'";

  @Override
  public DatabaseProduct product() {
    return DatabaseProduct.MARIADB;
  }

  @Override
  public String inboxAddress() {
    return "settlement";
  }

  @Override
  public String upsert(List<String> key, List<String> changed) {
    return "insert into %s (%s) %s on duplicate key update "
        + changed.stream().map(name -> name + " = values(" + name + ")").collect(joining(", "));
  }

  /**
   * InnoDB waits for the lock of each row that it scans, even if the row does not match. Only the
   * syntax for several tables accepts an index hint.
   */
  @Override
  public String deleteByPrimaryKey(String table) {
    return "delete from " + table + " using " + table + " force index (primary)";
  }

  @Override
  public String secondsAgo(String seconds) {
    return "current_timestamp - interval " + seconds + " second";
  }

  @Override
  public TransactionCheck transactionCheck() {
    return TransactionCheck.SAVEPOINT;
  }

  @Override
  public OptionalLong maxPacketBytes(Handle handle) {
    return OptionalLong.of(Long.parseLong(text(handle, "@@max_allowed_packet")));
  }

  @Override
  public String clock() {
    return "utc_timestamp(6)";
  }

  @Override
  public ServerState serverState(Handle handle) {
    return handle
        .createQuery("select " + clock() + ", @@global.read_only")
        .map((row, _) ->
            new ServerState(row.getTimestamp(1).toInstant(), isReadOnly(row.getString(2))))
        .one();
  }

  /**
   * See https://mariadb.com/kb/en/mariadb-error-codes/; most of these errors have no specific SQL
   * state.
   */
  @Override
  public Optional<EnvironmentFailure> environmentFailure(SQLException failure) {
    String state = failure.getSQLState();
    if (state == null && failure instanceof SQLTimeoutException) {
      return Optional.of(EnvironmentFailure.TIMEOUT); // MySQL's driver has cancelled the statement.
    }
    if (state != null && !SERVER_STATES.contains(state)) {
      return Optional.empty();
    }
    return switch (failure.getErrorCode()) {
      case 1021, // ER_DISK_FULL
          1053, // ER_SERVER_SHUTDOWN
          1114, // ER_RECORD_FILE_FULL
          1290, // ER_OPTION_PREVENTS_STATEMENT: a primary that became a replica
          1836 -> // ER_READ_ONLY_MODE
          Optional.of(EnvironmentFailure.UNAVAILABLE);
      case 1020, // ER_CHECKREAD
          1205, // ER_LOCK_WAIT_TIMEOUT
          1206, // ER_LOCK_TABLE_FULL
          1213, // ER_LOCK_DEADLOCK
          3101 -> // ER_TRANSACTION_ROLLBACK_DURING_COMMIT
          Optional.of(EnvironmentFailure.CONTENTION);
      case 1317, // ER_QUERY_INTERRUPTED
          1927, // ER_CONNECTION_KILLED
          1969, // ER_STATEMENT_TIMEOUT
          3024, // ER_QUERY_TIMEOUT
          3100, // ER_RUN_HOOK_ERROR: a primary leaves, or a transaction is too large
          4031 -> // ER_CLIENT_INTERACTION_TIMEOUT
          Optional.of(EnvironmentFailure.TIMEOUT);
      case 1412, // ER_TABLE_DEF_CHANGED
          1615 -> // ER_NEED_REPREPARE
          Optional.of(EnvironmentFailure.TABLE_CHANGED);
      default -> Optional.empty();
    };
  }

  @Override
  public Optional<String> tableSizesQuery() {
    return Optional.of(TABLE_SIZES);
  }

  @Override
  public String describeLocation(Handle handle) {
    return handle
        .createQuery("select concat('in database \"', current_schema, '\"')")
        .mapTo(String.class)
        .one();
  }

  @Override
  public Optional<String> schema(Handle handle, @Nullable String configuredSchema) {
    return handle
        .createQuery("select coalesce(:schema, database())")
        .bind("schema", configuredSchema)
        .mapTo(String.class)
        .findOne();
  }

  @Override
  public boolean isPermissionDenied(SQLException failure) {
    return failure.getErrorCode() == 1044 // ER_DBACCESS_DENIED_ERROR
        || failure.getErrorCode() == 1142; // ER_TABLEACCESS_DENIED_ERROR
  }

  @Override
  public Optional<String> grants(Handle handle, @Nullable String configuredSchema) {
    return grant(handle, "select, insert, update, delete", configuredSchema);
  }

  @Override
  public Optional<String> migrationGrant(Handle handle, @Nullable String configuredSchema) {
    return grant(handle, "all", configuredSchema);
  }

  private static Optional<String> grant(
      Handle handle, String rights, @Nullable String configuredSchema) {
    return handle
        .createQuery(GRANTS)
        .bind("rights", rights)
        .bind("schema", configuredSchema)
        .mapTo(String.class)
        .findOne();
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
  public OptionalLong inboxBytes(Handle handle) {
    return handle
        .createQuery(INBOX_BYTES)
        .mapTo(Long.class)
        .findOne()
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  @Override
  public Map<String, String> placeholders(Handle handle) {
    return Map.of("collation", isMariaDb(handle) ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin");
  }

  private static boolean isMariaDb(Handle handle) {
    return text(handle, "version()").contains("MariaDB");
  }

  @Override
  public Optional<String> sessionQuery() {
    return Optional.of("select connection_id()");
  }

  @Override
  public List<Problem> sessionProblems(Handle handle) {
    List<Problem> problems = new ArrayList<>();
    if (isReadOnly(text(handle, "@@global.read_only"))) {
      problems.add(
          new Problem(
              "the server is read-only",
              "it is a replica, and refuses what the worker writes",
              Phrase.format(
                  "wait for the end of a failover, or name the primary with %s URL",
                  CommandOption.DB),
              /* canPass= */ true));
    }
    if (text(handle, "@@log_bin").equals("1")
        && !handle.createQuery(STATEMENT_LOG).mapToMap().list().isEmpty()) {
      problems.add(
          new Problem(
              "the binary log has statements",
              "with read committed, the server refuses every change",
              "set global binlog_format = 'ROW', and restart the workers"));
    }
    return problems;
  }

  @Override
  public List<Problem> compatibilityProblems(Handle handle) {
    return List.of(text(handle, "@@sql_mode").split(",", -1)).contains("ORACLE")
        ? List.of(
            new Problem(
                "sql_mode includes ORACLE",
                "some of Lanekeeper's statements are syntax errors in that mode, which blocks queues",
                "set another mode in the database's URL:"
                    + " sessionVariables=sql_mode=STRICT_TRANS_TABLES"))
        : List.of();
  }

  /** Since version 12, MariaDB has names for this variable's values, such as ON and NO_LOCK. */
  static boolean isReadOnly(String variable) {
    return !variable.equals("0") && !variable.equals("OFF");
  }

  @Override
  public Optional<ServerZone> serverZone(Handle handle, Optional<String> hiddenName) {
    String name = handle.createQuery(SERVER_ZONE).mapTo(String.class).one();
    Map<Instant, ZoneOffset> offsets =
        ServerZone.offsetsOfAYear(
            now(handle),
            moment ->
                handle.createQuery(SERVER_OFFSET).bind("moment", moment).mapTo(int.class).one());
    return Optional.of(new ServerZone(name, offsets));
  }

  /** Sends times as a handler does, because the URL can set the zones of driver and session. */
  @Override
  public boolean shiftsTimes(Handle handle, ServerZone zone) {
    return ApplicationSql.run(
        handle,
        () ->
            zone.offsets().keySet().stream()
                .anyMatch(moment ->
                    handle
                            .select(EPOCH_SECOND, moment.atOffset(ZoneOffset.UTC))
                            .mapTo(long.class)
                            .one()
                        != moment.getEpochSecond()));
  }

  @Override
  public String durability() {
    return "commits are on disk when they return";
  }

  @Override
  public List<Problem> durabilityProblems(Handle handle) {
    List<Problem> problems = new ArrayList<>();
    if (!text(handle, "@@innodb_flush_log_at_trx_commit").equals("1")) {
      problems.add(
          new Problem(
              "innodb_flush_log_at_trx_commit is not 1",
              "a crash can forget the messages of the last second, which were acknowledged",
              "set global innodb_flush_log_at_trx_commit = 1, and in the server's configuration"));
    }
    if (text(handle, "@@log_bin").equals("1") && !text(handle, "@@sync_binlog").equals("1")) {
      problems.add(
          new Problem(
              "sync_binlog is not 1",
              "after a crash, replicas may lack messages that were acknowledged",
              "set global sync_binlog = 1, and in the server's configuration"));
    }
    return problems;
  }

  @Override
  public List<Problem> connectionProblems(Handle handle, int poolSize) {
    long used = handle.createQuery(USED_CONNECTIONS).map((row, _) -> row.getLong("Value")).one();
    long free =
        // Count the current connection as free, because the required poolSize already includes it.
        Long.parseLong(text(handle, "@@max_connections")) - used + 1;
    return Problem.ofConnections(
        free,
        poolSize,
        Phrase.format(
            "set global max_connections = N, or a smaller %s or %s",
            CoreSettings.CONCURRENCY, CoreSettings.DB_POOL_SIZE));
  }

  @Override
  public Optional<Long> connectionLimit(Handle handle) {
    return Optional.of(Long.parseLong(text(handle, "@@max_user_connections")))
        .filter(limit -> limit > 0);
  }

  private static String text(Handle handle, String expression) {
    return handle.createQuery("select " + expression).mapTo(String.class).one();
  }
}
