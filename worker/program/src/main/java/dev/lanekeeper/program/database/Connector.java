package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;

/**
 * Connects to one kind of database. The default methods implement the behaviour for a database
 * server, and the embedded H2 overrides them. Implementations are stateless and thread-safe.
 */
interface Connector {

  static Connector of(DatabaseProduct product) {
    return switch (product) {
      case H2 -> new H2Connector();
      case POSTGRESQL -> new PostgresConnector();
      case MARIADB -> new MariaDbConnector();
    };
  }

  /**
   * Validates the settings before the first connection.
   *
   * @throws ProgramException if the database must not be opened with these settings
   */
  void check(DatabaseSettings settings);

  /** Configures how the pool creates connections and initializes their sessions. */
  void configure(HikariConfig pool, DatabaseSettings settings);

  /** Returns the connection factory for transactions, or empty if they use the pool directly. */
  default Optional<ConnectionFactory> transactions(
      HikariDataSource pool, DatabaseSettings settings) {
    return Optional.empty();
  }

  /** Translates a connection error specific to this database into a message with advice. */
  Optional<ProgramException> explain(DatabaseSettings settings, SQLException refusal);

  /** Returns the file of an embedded database, or empty for a server. */
  default Optional<Path> file(String url) {
    return Optional.empty();
  }

  /** Returns settings that reach the same database while another process has it open. */
  default DatabaseSettings shared(DatabaseSettings settings) {
    return settings;
  }

  /**
   * Checks an existing database after it has been opened.
   *
   * @throws ProgramException if it has lost its tables, or its version is too old
   */
  default void requireUsable(DatabaseSettings settings, Jdbi jdbi) {}

  /** Aborts open transactions, so that closing the pool does not wait for them. */
  default void abortTransactions(HikariDataSource pool) {}
}
