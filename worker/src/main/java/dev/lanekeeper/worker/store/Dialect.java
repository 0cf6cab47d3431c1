package dev.lanekeeper.worker.store;

import dev.lanekeeper.program.database.Engine;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * What differs between the databases that hold the tables; there is one implementation for each.
 * All other statements are the same everywhere. How to connect is the program's {@code Connector}.
 * Stateless and thread-safe.
 */
public interface Dialect {

  static Dialect of(Engine engine) {
    return switch (engine) {
      case H2 -> new H2Dialect();
      case POSTGRESQL -> new PostgresDialect();
      case MARIADB -> new MariaDbDialect();
    };
  }

  /** The dialect of the database that a handle is connected to. */
  static Dialect of(Handle handle) {
    try {
      return of(Engine.ofUrl(handle.getConnection().getMetaData().getURL()).orElseThrow());
    } catch (SQLException refusal) {
      throw new IllegalStateException("the connection does not say where it leads", refusal);
    }
  }

  static List<Dialect> all() {
    return Arrays.stream(Engine.values()).map(Dialect::of).toList();
  }

  /** The fastest way to record a message that is new and next in its group. */
  FastPath fastPath(SequencePolicy sequences);

  /**
   * The time of a statement. {@code current_timestamp} is that of the beginning of the transaction,
   * which may have waited for locks since.
   */
  Instant now(Handle handle);

  /** Returns how to verify a transaction after its handler. */
  TransactionCheck transactionCheck();

  /** Returns the server's limit for the size of a statement, if a message can exceed it. */
  default OptionalLong maxPacketBytes(Handle handle) {
    return OptionalLong.empty();
  }

  /** Whether transactions wait for one another, whatever they write. */
  default boolean hasOneTransactionAtATime() {
    return false;
  }

  /**
   * What a failure says about the database, by codes of its own; those of the SQL standard are left
   * to the caller. Empty when it says nothing, or is unknown.
   */
  Optional<EnvironmentFailure> environmentFailure(SQLException failure);

  /**
   * How many bytes the inbox takes, with its indexes, by the database's own statistics; empty where
   * it has none. Never counts rows.
   */
  default OptionalLong inboxBytes(Handle handle) {
    return OptionalLong.empty();
  }

  /** Where the tables are, for people. */
  String place(Handle handle);

  /**
   * The schema in which tables are created; empty when there is none.
   *
   * @param asked the one that was asked for, or null for the user's own
   */
  Optional<String> schema(Handle handle, @Nullable String asked);

  /** The statement that lets the user create tables there; empty where the user may. */
  default Optional<String> missingGrant(Handle handle, @Nullable String asked) {
    return Optional.empty();
  }

  /** Whether the user lacks a right for the statement. */
  default boolean isNotAllowed(SQLException failure) {
    return false;
  }

  /** The statements that let the user work with the tables of somebody else. */
  default Optional<String> grants(Handle handle, @Nullable String asked) {
    return Optional.empty();
  }

  /**
   * A query for what already has one of the {@code names} in a {@code schema}, such as {@code table
   * "inbox"}; nothing where the table {@code history} shows that they are Lanekeeper's own.
   */
  String taken();

  /** What the migrations leave open, by the name that they use. */
  default Map<String, String> placeholders(Handle handle) {
    return Map.of();
  }

  /** Other schemas that have a table of this name, as they are written in SQL. */
  default List<String> otherSchemas(Handle handle, @Nullable String asked, String history) {
    return List.of();
  }

  /**
   * Asks the server which of its sessions this is; empty for a database that no pooler can stand
   * before.
   */
  default Optional<String> sessionQuery() {
    return Optional.empty();
  }

  /** What is wrong with a session in a transaction, so that a worker must not use it. */
  default List<Problem> sessionProblems(Handle handle) {
    return List.of();
  }

  /** What a commit guarantees. */
  String durability();

  /** Settings of the server with which it guarantees less. */
  default List<Problem> durabilityProblems(Handle handle) {
    return List.of();
  }

  /** Whether the server has too few connections left for a pool that grows to its full size. */
  default List<Problem> connectionProblems(Handle handle, int poolSize) {
    return List.of();
  }

  /**
   * Something about a database that an administrator should know.
   *
   * @param what what was found
   * @param why why it matters
   * @param remedy the command or the option that mends it
   */
  record Problem(String what, String reason, String remedy) {
    static List<Problem> ofConnections(long free, int poolSize, String remedy) {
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
