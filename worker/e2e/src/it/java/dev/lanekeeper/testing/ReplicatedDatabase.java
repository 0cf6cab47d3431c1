package dev.lanekeeper.testing;

import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jdbi.v3.core.Jdbi;

/** A primary and its asynchronous replica behind one address. Not thread-safe. */
public final class ReplicatedDatabase implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final RestartableServer primary;
  private final RestartableServer replica;
  private final FaultProxy address;
  private final LedgerDatabase database;
  private final String replicaUrl;

  public ReplicatedDatabase(DatabaseProduct product) throws IOException, InterruptedException {
    if (product == DatabaseProduct.POSTGRESQL) {
      RestartablePostgres postgres = RestartablePostgres.start();
      primary = postgres;
      replica = postgres.startReplica();
    } else {
      primary = new RestartableMariaDb("--server-id=1", "--log-bin=log", "--binlog-format=row");
      replica = new RestartableMariaDb("--server-id=2", "--read-only");
      execute(
          replica.url(""),
          "change master to master_host = '127.0.0.1', master_user = 'root', master_ssl = 0, master_port = "
              + uri(primary.url("")).getPort(),
          "start slave");
    }
    LedgerDatabase direct = new LedgerDatabase(primary);
    address = direct.faultProxy();
    database = direct.through(address);
    replicaUrl = replica.url(uri(direct.url()).getPath().substring(1));
  }

  /** Returns the database on whichever server is the primary. */
  public LedgerDatabase database() {
    return database;
  }

  /** Waits until the replica has at least this many rows in a table. */
  public void awaitReplicated(String table, int rows) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() ->
            Jdbi.create(replicaUrl)
                    .withHandle(handle ->
                        handle
                            .createQuery("select count(*) from " + table)
                            .mapTo(Integer.class)
                            .one())
                >= rows);
  }

  /** Cuts the replication, so that the replica falls behind. */
  public void stopReplication() {
    if (primary.product() == DatabaseProduct.POSTGRESQL) {
      execute(replicaUrl, "alter system set primary_conninfo = ''", "select pg_reload_conf()");
    } else {
      execute(replicaUrl, "stop slave io_thread");
    }
  }

  /** Kills the primary, promotes the replica and moves the address to it. */
  public void failOver() throws IOException, InterruptedException {
    primary.kill();
    promote();
    address.redirect(uri(replicaUrl).getPort());
  }

  /** Kills the primary, and moves the address to the replica, which is still read-only. */
  public void failOverWithoutPromotion() throws IOException, InterruptedException {
    primary.kill();
    address.redirect(uri(replicaUrl).getPort());
  }

  public void promote() {
    if (primary.product() == DatabaseProduct.POSTGRESQL) {
      execute(replicaUrl, "select pg_promote()");
    } else {
      execute(replicaUrl, "stop slave", "set global read_only = 0");
    }
  }

  private static URI uri(String jdbcUrl) {
    return URI.create(jdbcUrl.substring("jdbc:".length()));
  }

  private static void execute(String url, String... statements) {
    Jdbi.create(url).useHandle(handle -> List.of(statements).forEach(handle::execute));
  }

  @Override
  public void close() {
    address.close();
    primary.close();
    replica.close();
  }
}
