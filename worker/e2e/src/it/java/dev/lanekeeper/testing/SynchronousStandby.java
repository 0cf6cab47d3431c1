package dev.lanekeeper.testing;

import java.io.IOException;
import org.jdbi.v3.core.Jdbi;

/** A PostgreSQL primary and its synchronous standby, which the URL also reaches as a standby. */
public final class SynchronousStandby implements DatabaseCluster {
  private final RestartablePostgres primary = RestartablePostgres.start();
  private final RestartablePostgres standby = primary.startReplica();

  public SynchronousStandby() throws IOException, InterruptedException {
    execute(primary, "alter system set synchronous_standby_names = '*'");
    execute(primary, "select pg_reload_conf()");
    awaitTrue(primary, "select sync_state = 'sync' from pg_stat_replication");
  }

  @Override
  public String url() {
    return primary
        .url("postgres")
        .replace("/postgres?", ",127.0.0.1:" + standby.port() + "/postgres?");
  }

  @Override
  public void holdUpSuccessor() {
    execute(standby, "select pg_wal_replay_pause()");
  }

  @Override
  public void killFirstNode() throws InterruptedException {
    primary.kill();
  }

  @Override
  public void releaseSuccessor() {
    // This ends the pause. A query that waited for the promotion would conflict with the replay.
    execute(standby, "select pg_promote(false)");
    awaitTrue(standby, "select not pg_is_in_recovery()");
  }

  private static void execute(RestartablePostgres server, String sql) {
    Jdbi.create(server.url("postgres")).useHandle(handle -> handle.execute(sql));
  }

  private static void awaitTrue(RestartablePostgres server, String query) {
    DatabaseCluster.awaitTrue(Jdbi.create(server.url("postgres")), query);
  }

  @Override
  public void close() {
    primary.close();
    standby.close();
  }
}
