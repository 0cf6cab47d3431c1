package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.argument.ObjectArgumentFactory;
import org.jdbi.v3.core.statement.ColonPrefixSqlParser;
import org.jdbi.v3.core.statement.SqlParser;
import org.jdbi.v3.core.statement.StatementExceptions;

/**
 * Runs Lanekeeper's statements on a data source, which it neither configures nor closes. Statements
 * are translated for the database, and run with {@code READ COMMITTED} and the {@link
 * SessionSettings}. Thread-safe.
 */
public class SqlDatabase {
  /**
   * All Jdbi instances share this parser and its cache, because parsing can take longer than
   * executing a statement.
   */
  private static final SqlParser PARSER = new ColonPrefixSqlParser();

  /** The driver's class for values such as {@code jsonb}, which Jdbi cannot bind by itself. */
  private static final List<Class<?>> POSTGRES_OBJECT =
      Wrappers.loadable("org.postgresql.util.PGobject");

  private final DatabaseProduct product;
  private final DataSource dataSource;
  private final SessionSettings settings;
  private final SessionSetup setup;
  private final BooleanSupplier isShared;
  private final StatementTranslator translator;
  private final boolean pollsNeedSetup;

  private final Jdbi jdbi;
  private final Jdbi reading;

  /**
   * Creates an instance for a subclass that owns its connection pool.
   *
   * @param isShared whether other clients may use the same sessions. If false, all connections must
   *     be in auto-commit mode and have been set up with {@link SessionSetup#initialize}
   * @param transactions the source of connections for {@link #jdbi}, if it is not the data source
   */
  protected SqlDatabase(
      DatabaseProduct product,
      DataSource dataSource,
      SessionSettings settings,
      BooleanSupplier isShared,
      Optional<ConnectionFactory> transactions) {
    this(
        product,
        dataSource,
        settings,
        isShared,
        transactions,
        new StatementTranslator(product, settings.schema()),
        /* pollsNeedSetup= */ false);
  }

  private SqlDatabase(
      DatabaseProduct product,
      DataSource dataSource,
      SessionSettings settings,
      BooleanSupplier isShared,
      Optional<ConnectionFactory> transactions,
      StatementTranslator translator,
      boolean pollsNeedSetup) {
    this.pollsNeedSetup = pollsNeedSetup;
    this.translator = translator;
    this.product = product;
    this.dataSource = dataSource;
    this.settings = settings;
    this.setup = SessionSetup.of(product, settings);
    this.isShared = isShared;
    ConnectionFactory connections = borrowed(settings, isShared);
    this.reading = createJdbi(connections);
    this.jdbi = createJdbi(new GuardedConnections(transactions.orElse(connections), product));
  }

  /**
   * Returns an instance that borrows an application's connections, and restores their settings
   * before it gives them back.
   *
   * @param dataSource provides connections with or without auto-commit, but never within a
   *     transaction
   * @throws IllegalArgumentException if the database is not supported, or the connection lacks the
   *     TLS that its URL asks for
   * @throws SQLException if the database cannot be reached
   */
  public static SqlDatabase borrowing(DataSource dataSource, SessionSettings settings)
      throws SQLException {
    if (Wrappers.isSharded(dataSource)) {
      throw new IllegalArgumentException(
          "the data source is ShardingSphere's, which would spread Lanekeeper's tables over the shards. Give Lanekeeper a plain pool;"
              + " in Spring Boot, set lanekeeper.datasource.url, and @LaneListener(transactional = false)");
    }
    try (Connection connection = dataSource.getConnection()) {
      DatabaseMetaData metaData = connection.getMetaData();
      String productName = metaData.getDatabaseProductName();
      DatabaseProduct product =
          DatabaseProduct.ofUrl(metaData.getURL())
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "the data source connects to "
                          + productName
                          + "; use a driver of H2, PostgreSQL, MariaDB or MySQL"));
      if (product == DatabaseProduct.MARIADB) {
        MySqlTls.requireIfRequested(connection);
      }
      StatementTranslator translator =
          product == DatabaseProduct.H2
              ? new StatementTranslator(
                  product, settings.schema(), H2Mode.of(connection)::translate)
              : new StatementTranslator(product, settings.schema());
      boolean pollsNeedSetup =
          product == DatabaseProduct.MARIADB && AutoCommitDefault.isOff(connection);
      return new SqlDatabase(
          product, dataSource, settings, () -> true, Optional.empty(), translator, pollsNeedSetup);
    }
  }

  private ConnectionFactory borrowed(SessionSettings session, BooleanSupplier isSessionShared) {
    return new BorrowedConnections(
        dataSource,
        Optional.of(SessionSetup.of(product, session)),
        session.socketTimeout(),
        isSessionShared);
  }

  final Jdbi createJdbi(ConnectionFactory connections) {
    Jdbi created = Jdbi.create(connections).setSqlParser(PARSER).setTemplateEngine(translator);
    // By default, Jdbi appends the statement and its values, which would reach the log.
    created
        .getConfig(StatementExceptions.class)
        .setMessageRendering(StatementExceptions.MessageRendering.NONE);
    if (product == DatabaseProduct.POSTGRESQL) {
      POSTGRES_OBJECT.forEach(type -> created.registerArgument(ObjectArgumentFactory.create(type)));
    }
    if (product == DatabaseProduct.MARIADB) {
      created.registerArgument(new TimeArguments());
      created.setStatementBuilderFactory(_ -> new UtcStatementBuilder());
    }
    return created;
  }

  public final DatabaseProduct product() {
    return product;
  }

  /**
   * Returns whether the database is H2, which is embedded in this or another Lanekeeper process.
   */
  public final boolean isEmbedded() {
    return product == DatabaseProduct.H2;
  }

  /** Asks an embedded database for its file; empty if it is in memory. */
  public final Optional<String> embeddedFile() {
    return reading.withHandle(handle ->
        handle.select("select database_path() || '.mv.db'").mapTo(String.class).findOne());
  }

  /** Returns the Jdbi instance for transactions. Its connections are {@link GuardedConnection}s. */
  public final Jdbi jdbi() {
    return jdbi;
  }

  /** Returns a Jdbi instance for transactions on connections that {@link #join} has prepared. */
  public final Jdbi jdbi(ConnectionFactory connections) {
    return createJdbi(new GuardedConnections(connections, product));
  }

  /**
   * Applies the session settings to a transaction that a framework has just begun. On H2 nothing is
   * applied, because changing a session setting there can commit the transaction.
   *
   * @param changes records the changed settings, which the caller must restore before the
   *     transaction ends
   */
  public final Connection join(Connection connection, ConnectionChanges changes)
      throws SQLException {
    if (product == DatabaseProduct.H2) {
      return connection;
    }
    changes.setNetworkTimeout(settings.socketTimeout());
    return setup.borrow(connection, changes);
  }

  /**
   * Returns the Jdbi instance for queries that take no locks. On H2, which runs one transaction at
   * a time, these queries do not wait for the current transaction.
   */
  public final Jdbi reading() {
    return reading;
  }

  /** Returns a Jdbi instance without the statement, idle and socket timeouts, for migrations. */
  public final Jdbi withoutTimeLimits() {
    return createJdbi(borrowed(settings.withoutTimeLimits(), () -> true));
  }

  /**
   * Runs an application's statements that may change the settings of their session. In Lanekeeper's
   * own pool, they all share one session, which is closed afterwards. An application's pool lends
   * its connections as usual, so the changes stay in them.
   */
  public void useDisposableSession(Consumer<Jdbi> statements) {
    statements.accept(jdbi);
  }

  /** Adapts one of Lanekeeper's statements for use with plain JDBC. The result is not cached. */
  public final String translate(String sql) {
    return translator.translate(sql);
  }

  /** Returns the configured schema, or empty for the session's current schema. */
  public final Optional<SchemaName> schema() {
    return settings.schema();
  }

  public final SessionSettings sessionSettings() {
    return settings;
  }

  /** Returns whether other clients may use the same sessions. */
  public final boolean sharesSessions() {
    return isShared.getAsBoolean();
  }

  /**
   * Returns a new Jdbi instance for periodic queries outside transactions. It leaves a shared
   * session as it is, which saves several statements for each query. Only the socket timeout limits
   * them, and a query for several rows needs {@code fetch first} against {@code sql_select_limit}.
   * The session is set up only if a query could otherwise leave a transaction open.
   */
  public final Jdbi polling() {
    return createJdbi(
        pollsNeedSetup
            ? borrowed(settings, isShared)
            : new BorrowedConnections(
                dataSource, Optional.empty(), settings.socketTimeout(), isShared));
  }

  /** Opens a connection that never waits for the pool. The caller closes it. */
  public final ReservedConnection reserve(LongSupplier nanoTime) {
    return new ReservedConnection(this, dataSource, nanoTime);
  }

  /** Returns whether the connections are Lanekeeper's own, and not those of an application. */
  public boolean ownsPool() {
    return false;
  }

  /**
   * Returns the server's default time zone, if the driver replaces it at each login. Needs a
   * further login, so it is empty for an application's pool.
   */
  public Optional<String> hiddenTimeZone() {
    return Optional.empty();
  }

  /** Returns the maximum number of connections. */
  public int poolSize() {
    return PoolSizeProbe.of(dataSource);
  }

  /** Borrows a connection from the pool. A shared session lacks the session settings. */
  public final Connection pooledConnection() throws SQLException {
    return dataSource.getConnection();
  }

  /** Closes idle connections while processing is paused. An application's pool is left alone. */
  public void closeIdleConnections() {}

  /** Ends the effect of {@link #closeIdleConnections}. */
  public void keepConnections() {}
}
