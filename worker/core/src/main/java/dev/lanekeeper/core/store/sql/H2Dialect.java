package dev.lanekeeper.core.store.sql;

import static java.util.stream.Collectors.joining;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The SQL dialect of the embedded H2 database, which runs in PostgreSQL mode and has one write
 * transaction at a time (ops/adr/0008).
 */
final class H2Dialect implements Dialect {

  /**
   * Selects the start time of the statement, because H2 has no function for the current time in
   * PostgreSQL mode.
   */
  private static final String CLOCK =
      """
      (select executing_statement_start
         from information_schema.sessions
        where session_id = session_id())
      """;

  /**
   * Selects the size of the whole database file, because H2 would scan the entire inbox table to
   * compute that table's size.
   */
  private static final String FILE_SIZE =
      """
      select cast(setting_value as bigint)
        from information_schema.settings
       where setting_name = 'info.FILE_SIZE'
      """;

  private static final String CONFLICTING_NAMES =
      """
      select 'table "' || lower(table_name) || '"'
        from information_schema.tables
       where table_schema = :schema
         and lower(table_name) in (<names>)
         and not exists (select 1
                           from information_schema.tables history
                          where history.table_schema = :schema
                            and history.table_name = :history)
       order by 1
      """;

  @Override
  public DatabaseProduct product() {
    return DatabaseProduct.H2;
  }

  @Override
  public String inboxAddress() {
    return "_rowid_";
  }

  @Override
  public boolean scansForSeveralAddresses() {
    return true;
  }

  @Override
  public String upsert(List<String> key, List<String> changed) {
    return "merge into %s known using (%3$s) given(%2$s) on "
        + key.stream().map(name -> "known." + name + " = given." + name).collect(joining(" and "))
        + " when matched then update set "
        + changed.stream().map(name -> name + " = given." + name).collect(joining(", "));
  }

  @Override
  public TransactionCheck transactionCheck() {
    return TransactionCheck.TABLE_LOCK;
  }

  @Override
  public String clock() {
    return CLOCK;
  }

  @Override
  public boolean hasOneTransactionAtATime() {
    return true;
  }

  /** See org.h2.api.ErrorCode; most errors have their number as their SQL state. */
  @Override
  public Optional<EnvironmentFailure> environmentFailure(SQLException failure) {
    return switch (String.valueOf(failure.getSQLState())) {
      case "90028", // IO_EXCEPTION_1, such as on a full disk
          "90031", // IO_EXCEPTION_2
          "90067", // CONNECTION_BROKEN_1
          "90097", // DATABASE_IS_READ_ONLY
          "90098", // DATABASE_IS_CLOSED
          "90121" -> // DATABASE_CALLED_AT_SHUTDOWN
          Optional.of(EnvironmentFailure.UNAVAILABLE);
      case "HYT00", // LOCK_TIMEOUT_1
          "90112", // ROW_NOT_FOUND_WHEN_DELETING_1
          "90131", // CONCURRENT_UPDATE_1
          "90143" -> // ROW_NOT_FOUND_IN_PRIMARY_INDEX
          Optional.of(EnvironmentFailure.CONTENTION);
      case "57014" -> // STATEMENT_WAS_CANCELED
          Optional.of(EnvironmentFailure.TIMEOUT);
      default -> Optional.empty();
    };
  }

  @Override
  public OptionalLong inboxBytes(Handle handle) {
    return handle
        .createQuery(FILE_SIZE)
        .mapTo(Long.class)
        .findOne()
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  @Override
  public String describeLocation(Handle handle) {
    return "in the embedded database";
  }

  @Override
  public Optional<String> schema(Handle handle, @Nullable String configuredSchema) {
    return handle.createQuery("select current_schema").mapTo(String.class).findOne();
  }

  @Override
  public String conflictingNamesQuery() {
    return CONFLICTING_NAMES;
  }

  @Override
  public String durability() {
    return "commits are written at once";
  }
}
