package dev.lanekeeper.core.store.sql;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Phrase;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The statements and error codes that differ between databases, with one implementation for each. A
 * dialect does not open connections. Stateless and thread-safe.
 *
 * <p>To add a database, add it to {@code DatabaseProduct}, and implement {@code Connector}, {@code
 * SessionSetup} and this interface. Put its migrations into {@code sql/NAME/}. Add it to {@code
 * TestDatabase}, so that the tests with {@code EachDatabase} include it.
 */
public interface Dialect {

  static Dialect of(DatabaseProduct product) {
    return switch (product) {
      case H2 -> new H2Dialect();
      case POSTGRESQL -> new PostgresDialect();
      case MARIADB -> new MariaDbDialect();
    };
  }

  /** Returns the dialect of the handle's database. */
  static Dialect of(Handle handle) {
    try {
      return of(DatabaseProduct.ofUrl(handle.getConnection().getMetaData().getURL()).orElseThrow());
    } catch (SQLException failure) {
      throw new IllegalStateException("cannot read the JDBC URL of the connection", failure);
    }
  }

  static List<Dialect> all() {
    return Arrays.stream(DatabaseProduct.values()).map(Dialect::of).toList();
  }

  DatabaseProduct product();

  /** Returns the column by which an inbox row is found without a secondary index. */
  String inboxAddress();

  /** Returns the {@code where} clause for the inbox rows with the given {@code <addresses>}. */
  default String whereInboxAddresses() {
    return " where " + inboxAddress() + " in (<addresses>)";
  }

  /**
   * Returns whether {@link #whereInboxAddresses} reads the whole inbox for more than one address.
   */
  default boolean scansForSeveralAddresses() {
    return false;
  }

  /** Returns whether a statement can read its rows from arrays, with {@code unnest}. */
  default boolean bindsArrays() {
    return false;
  }

  /**
   * Returns a statement that overwrites the given columns of existing rows. It has a {@code %s}
   * each for the table, the list of all columns and the rows.
   */
  String upsert(List<String> key, List<String> changed);

  /**
   * Returns the start of a statement that deletes rows by their primary keys, and waits for no
   * other row.
   */
  default String deleteByPrimaryKey(String table) {
    return "delete from " + table;
  }

  /** Returns an SQL expression for the time that lies some seconds back. */
  default String secondsAgo(String seconds) {
    return "current_timestamp - cast(" + seconds + " as double precision) * interval '1' second";
  }

  /**
   * Returns an SQL expression for the database's current time. In some databases, {@code
   * current_timestamp} is the start time of the transaction, which is outdated after a wait for a
   * lock.
   */
  String clock();

  /** Reads the {@link #clock}. */
  default Instant now(Handle handle) {
    return handle.createQuery("select " + clock()).mapTo(Timestamp.class).one().toInstant();
  }

  /** Reads the {@link #clock} and the server's role, with one statement. */
  default ServerState serverState(Handle handle) {
    return new ServerState(now(handle), false);
  }

  /** Keeps the queries of the current transaction on one core of the server. */
  default void disableParallelQueries(Handle handle) {}

  /** Returns the check that detects whether a handler has ended its transaction. */
  TransactionCheck transactionCheck();

  /** Returns the server's limit for the size of a statement, if a message can exceed it. */
  default OptionalLong maxPacketBytes(Handle handle) {
    return OptionalLong.empty();
  }

  /** Returns whether the database runs only one write transaction at a time. */
  default boolean hasOneTransactionAtATime() {
    return false;
  }

  /**
   * Classifies a failure by this database's own error codes. The caller handles the standard SQL
   * states.
   */
  Optional<EnvironmentFailure> environmentFailure(SQLException failure);

  /**
   * Returns the size of the inbox and its indexes from the database's statistics, if it has any.
   * Never counts rows.
   */
  default OptionalLong inboxBytes(Handle handle) {
    return OptionalLong.empty();
  }

  /**
   * Returns a query for the {@code name}, {@code bytes} and {@code row_count} of the schema's
   * tables, if the database has such statistics.
   */
  default Optional<String> tableSizesQuery() {
    return Optional.empty();
  }

  /** Describes the database and schema that contain the tables, for log lines and errors. */
  String describeLocation(Handle handle);

  /**
   * Returns the schema in which tables are created, if there is one.
   *
   * @param configuredSchema the configured schema, or null for the user's default
   */
  Optional<String> schema(Handle handle, @Nullable String configuredSchema);

  /**
   * Returns the statement that allows the database user to create tables, if that privilege is
   * missing.
   */
  default Optional<String> missingGrant(Handle handle, @Nullable String configuredSchema) {
    return Optional.empty();
  }

  /** Returns whether a statement failed because the database user lacks a privilege. */
  default boolean isPermissionDenied(SQLException failure) {
    return false;
  }

  /** Returns one statement that gives the user all rights for migrations, if there is one. */
  default Optional<String> migrationGrant(Handle handle, @Nullable String configuredSchema) {
    return Optional.empty();
  }

  /** Returns the statements that give the user access to tables of another owner. */
  default Optional<String> grants(Handle handle, @Nullable String configuredSchema) {
    return Optional.empty();
  }

  /**
   * Returns a query for objects in {@code schema} that have one of the {@code names}, such as
   * {@code table "inbox"}. The query finds none if the migration history table {@code history}
   * exists, because the objects are then Lanekeeper's own.
   */
  String conflictingNamesQuery();

  /** Returns the values of the placeholders in migrations. */
  default Map<String, String> placeholders(Handle handle) {
    return Map.of();
  }

  /** Returns the other schemas that contain the migration history table, as SQL identifiers. */
  default List<String> otherSchemas(
      Handle handle, @Nullable String configuredSchema, String history) {
    return List.of();
  }

  /**
   * Returns a query for the server's session id; empty if the database cannot run behind a
   * connection pooler such as PgBouncer.
   */
  default Optional<String> sessionQuery() {
    return Optional.empty();
  }

  /**
   * Returns a problem for each session setting that is unsafe for a worker. Requires an open
   * transaction.
   */
  default List<Problem> sessionProblems(Handle handle) {
    return List.of();
  }

  /** Returns the settings with which some messages cannot be processed, and others can. */
  default List<Problem> compatibilityProblems(Handle handle) {
    return List.of();
  }

  /**
   * Returns the server's time zone; empty if there is no server. The caller provides a transaction.
   *
   * @param hiddenName the name of the zone, if the driver hides it from the handle
   */
  default Optional<ServerZone> serverZone(Handle handle, Optional<String> hiddenName) {
    return Optional.empty();
  }

  /**
   * Returns whether a session whose zone is left to the driver stores a handler's times shifted.
   */
  default boolean shiftsTimes(Handle handle, ServerZone zone) {
    return false;
  }

  /** Describes the durability of a commit, for the output of the {@code doctor} command. */
  String durability();

  /** Returns the server settings that weaken the durability of commits. */
  default List<Problem> durabilityProblems(Handle handle) {
    return List.of();
  }

  /** Returns a problem if the server has too few free connections for a pool of the given size. */
  default List<Problem> connectionProblems(Handle handle, int poolSize) {
    return List.of();
  }

  /** Returns how many connections the user may have to this database, if it has its own limit. */
  default Optional<Long> connectionLimit(Handle handle) {
    return Optional.empty();
  }

  /**
   * A finding about the database, for its administrator.
   *
   * @param what a description of the problem
   * @param reason why it matters
   * @param remedy the command or option that fixes it
   */
  record Problem(String what, String reason, Phrase remedy, boolean canPass) {
    /** Creates a problem that lasts until a setting is changed. */
    public Problem(String what, String reason, CharSequence remedy) {
      this(what, reason, Phrase.of(remedy), false);
    }

    static List<Problem> ofConnections(long free, int poolSize, CharSequence remedy) {
      return free >= poolSize
          ? List.of()
          : List.of(
              new Problem(
                  "the pool may grow to "
                      + poolSize
                      + ", but the server has "
                      + free
                      + " connections left",
                  "under load this worker or another one is refused",
                  remedy));
    }
  }
}
