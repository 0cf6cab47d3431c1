package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.program.ProgramException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;

/**
 * Connects to one kind of database. The default methods suit a server that several processes share.
 * Implementations are stateless and thread-safe.
 */
interface Connector {

  /** Whether a JDBC URL is for this kind of database. */
  boolean accepts(String url);

  /**
   * Validates the settings before the first connection.
   *
   * @throws ProgramException if the database must not be opened with these settings
   */
  void check(DatabaseSettings settings);

  /** Configures how the pool creates connections and initializes their sessions. */
  void configure(HikariConfig pool, DatabaseSettings settings);

  /** Configures Jdbi to translate Lanekeeper's statements, if the database needs other syntax. */
  default void configure(Jdbi jdbi, DatabaseSettings settings) {}

  /**
   * Whether the database itself refuses to commit a transaction in which a statement has failed.
   */
  default boolean refusesFailedTransactions() {
    return false;
  }

  /** Whether a statement would commit the open transaction that it runs in. */
  default boolean commitsImplicitly(String sql) {
    return false;
  }

  /** Returns the connection factory for transactions, or empty if they use the pool directly. */
  default Optional<ConnectionFactory> transactions(
      HikariDataSource pool, DatabaseSettings settings) {
    return Optional.empty();
  }

  /** Returns connections without a statement timeout, for migrations. */
  DataSource migrating(HikariDataSource pool, DatabaseSettings settings);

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

  /**
   * Returns whether the database runs inside a Lanekeeper process and is used only by Lanekeeper.
   */
  default boolean isEmbedded() {
    return false;
  }

  /** Aborts open transactions, so that closing the pool does not wait for them. */
  default void abortTransactions(HikariDataSource pool) {}
}
