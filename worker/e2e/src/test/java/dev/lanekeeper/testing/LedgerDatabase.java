package dev.lanekeeper.testing;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Gives tests access to the workers' database. An H2 file cannot be read while its worker starts or
 * stops.
 */
public final class LedgerDatabase {
  private final DatabaseProduct product;
  private final String url;

  /** Whether the server outlives the test and never waits for clients to disconnect. */
  private final boolean reusesConnection;

  private @Nullable Database kept;

  private @Nullable Jdbi connected;

  /** Creates a database with the current schema. */
  public LedgerDatabase(DatabaseProduct product, Path folder) {
    this(product, TestDatabases.newMigratedUrl(product, folder), true);
  }

  /** Creates a database with the current schema on a server that the test owns. */
  public LedgerDatabase(RestartableServer server) {
    this(server.product(), server.newUrl(), false);
    migrate();
  }

  /** Uses an existing database. */
  public LedgerDatabase(String url) {
    this(DatabaseProduct.ofUrl(url).orElseThrow(), url, false);
  }

  private LedgerDatabase(DatabaseProduct product, String url, boolean reusesConnection) {
    this.product = product;
    this.url = url;
    this.reusesConnection = reusesConnection;
  }

  /** Creates a database without tables, for a test of the first start. */
  public static LedgerDatabase empty(DatabaseProduct product, Path folder) {
    return new LedgerDatabase(product, TestDatabases.newUrl(product, folder), true);
  }

  /** Starts a fault proxy in front of the database server. */
  public FaultProxy faultProxy() {
    URI server = URI.create(url.substring("jdbc:".length()));
    return new FaultProxy(server.getHost(), server.getPort());
  }

  /** Returns the same database, reached through a proxy. */
  public LedgerDatabase through(FaultProxy proxy) {
    String authority = URI.create(url.substring("jdbc:".length())).getAuthority();
    return new LedgerDatabase(product, url.replace(authority, proxy.endpoints()), false);
  }

  /** Returns the same database, reached through a pooler. */
  public LedgerDatabase through(PgBouncer pooler) {
    return new LedgerDatabase(product, pooler.url(), false);
  }

  public DatabaseProduct product() {
    return product;
  }

  public String url() {
    return url;
  }

  /** Returns the balance of every order. */
  public Map<String, String> balances() {
    Map<String, String> balances = new TreeMap<>();
    query("select order_id || '=' || balance from ledger_order where consumer_group is not null")
        .forEach(row -> {
          int split = row.lastIndexOf('=');
          balances.put(
              row.substring(0, split),
              new BigDecimal(row.substring(split + 1))
                  .setScale(2, RoundingMode.UNNECESSARY)
                  .toPlainString());
        });
    return balances;
  }

  /** Returns the sequences of each order in the order of their commits. */
  public Map<String, List<Long>> commits() {
    Map<String, List<Long>> commits = new TreeMap<>();
    query("select order_id || '=' || sequence from ledger_transaction order by entry_number")
        .forEach(row -> {
          int split = row.lastIndexOf('=');
          commits
              .computeIfAbsent(row.substring(0, split), _ -> new ArrayList<>())
              .add(Long.valueOf(row.substring(split + 1)));
        });
    return commits;
  }

  /** Returns the number of applied operations. */
  public int applied() {
    return Integer.parseInt(query("select count(*) from ledger_transaction").get(0));
  }

  /** Migrates the schema in advance, so that several workers do not do so concurrently. */
  public void migrate() {
    TestDatabases.open(url).close();
  }

  /** Opens a single connection, because tests poll often and a full pool is expensive. */
  private Database open() {
    return Database.openShared(TestDatabases.settings(url, 1));
  }

  /** Executes a statement directly, bypassing the worker. */
  public void execute(String sql) {
    use(jdbi -> jdbi.useHandle(handle -> handle.execute(sql)));
  }

  /** Opens the database as an operator's command does, and runs the callback. */
  public void use(Consumer<Jdbi> work) {
    try (Database database = open()) {
      work.accept(database.jdbi());
    }
  }

  /** Returns the first column of a query. */
  public synchronized List<String> query(String sql) {
    if (product == DatabaseProduct.POSTGRESQL) {
      return TestDatabases.query(jdbi(), sql);
    }
    if (product == DatabaseProduct.MARIADB && reusesConnection) {
      // Tests poll, and opening a pool costs more than a query.
      kept = kept == null ? open() : kept;
      return TestDatabases.query(kept.jdbi(), sql);
    }
    try (Database database = open()) {
      return TestDatabases.query(database.jdbi(), sql);
    }
  }

  /** Reuses one connection where possible, because connecting costs more than a query. */
  private Jdbi jdbi() {
    if (!reusesConnection) {
      return Jdbi.create(url);
    }
    if (connected == null) {
      try {
        connected = Jdbi.create(DriverManager.getConnection(url));
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }
    return connected;
  }
}
