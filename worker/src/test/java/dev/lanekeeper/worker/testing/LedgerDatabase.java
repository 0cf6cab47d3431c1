package dev.lanekeeper.worker.testing;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.jdbc.Engine;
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
 * What workers have left in a database. H2's file is only looked at while no worker has it open.
 */
public final class LedgerDatabase {
  private final Engine engine;
  private final String url;

  /** Whether the server lives as long as the tests, and does not wait for its clients to go. */
  private final boolean isLasting;

  private @Nullable Jdbi connected;

  public LedgerDatabase(Engine engine, Path folder) {
    this(engine, TestDatabases.newUrl(engine, folder), true);
  }

  /** A new database on a server of the test's own. */
  public LedgerDatabase(RestartableServer server) {
    this(server.engine(), server.newUrl(), false);
  }

  private LedgerDatabase(Engine engine, String url, boolean isLasting) {
    this.engine = engine;
    this.url = url;
    this.isLasting = isLasting;
  }

  /** A proxy before its server, which is PostgreSQL. */
  public FaultProxy faultProxy() {
    URI server = URI.create(url.substring("jdbc:".length()));
    return new FaultProxy(server.getHost(), server.getPort());
  }

  /** The same database, reached through a proxy. */
  public LedgerDatabase through(FaultProxy proxy) {
    String authority = URI.create(url.substring("jdbc:".length())).getAuthority();
    return new LedgerDatabase(engine, url.replace(authority, proxy.endpoints()), false);
  }

  /** Returns the same database, reached through a pooler. */
  public LedgerDatabase through(PgBouncer pooler) {
    return new LedgerDatabase(engine, pooler.url(), false);
  }

  public Engine engine() {
    return engine;
  }

  public String url() {
    return url;
  }

  /** The balance of every order. */
  public Map<String, String> balances() {
    Map<String, String> balances = new TreeMap<>();
    query("select order_id || '=' || balance from ledger_order where consumer_group is not null")
        .forEach(
            row -> {
              int split = row.lastIndexOf('=');
              balances.put(
                  row.substring(0, split),
                  new BigDecimal(row.substring(split + 1))
                      .setScale(2, RoundingMode.UNNECESSARY)
                      .toPlainString());
            });
    return balances;
  }

  /** The sequences of each order in the order of their commits. */
  public Map<String, List<Long>> commits() {
    Map<String, List<Long>> commits = new TreeMap<>();
    query("select order_id || '=' || sequence from ledger_transaction order by entry_number")
        .forEach(
            row -> {
              int split = row.lastIndexOf('=');
              commits
                  .computeIfAbsent(row.substring(0, split), id -> new ArrayList<>())
                  .add(Long.valueOf(row.substring(split + 1)));
            });
    return commits;
  }

  /** How many operations were applied. */
  public int applied() {
    return Integer.parseInt(query("select count(*) from ledger_transaction").get(0));
  }

  /** Brings the schema up to date, where several workers would do so at once. */
  public void migrate() {
    TestDatabases.open(url).close();
  }

  /** With one connection: tests ask many times a second, and a full pool is dear. */
  private Database open() {
    return Database.open(TestDatabases.settings(url, 1));
  }

  /** Changes what is there, as nobody should. */
  public void tamper(String sql) {
    use(jdbi -> jdbi.useHandle(handle -> handle.execute(sql)));
  }

  /** Works with it as an operator's command does. */
  public void use(Consumer<Jdbi> work) {
    try (Database database = open()) {
      work.accept(database.jdbi());
    }
  }

  /** The first column of a query. */
  public synchronized List<String> query(String sql) {
    if (engine == Engine.POSTGRESQL) {
      return TestDatabases.query(jdbi(), sql);
    }
    try (Database database = open()) {
      return TestDatabases.query(database.jdbi(), sql);
    }
  }

  /**
   * With one connection for all queries, where that is possible: each costs more than its query.
   */
  private Jdbi jdbi() {
    if (!isLasting) {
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
