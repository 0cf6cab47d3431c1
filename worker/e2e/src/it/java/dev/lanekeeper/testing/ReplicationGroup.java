package dev.lanekeeper.testing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link DatabaseCluster} with MySQL Group Replication and one primary. It needs MySQL 8.4 or
 * newer.
 */
public final class ReplicationGroup implements DatabaseCluster {
  private static final String ARE_ALL_ONLINE =
      """
      select count(*) = 3
        from performance_schema.replication_group_members
       where member_state = 'ONLINE'
      """;

  /** The server holds a query of a table until it has applied its backlog. */
  private static final String ACCEPTS_WRITES =
      "select not @@global.read_only and count(*) > 0 from orders.worker";

  private static final String RIGHT = "select on performance_schema.replication_group_members";

  private final ThreeNodes nodes = new ThreeNodes();
  private final List<MySqlServer> servers = new ArrayList<>();
  private final String url;

  /**
   * Starts the group.
   *
   * @param order the nodes in the order of the URL. Node 0 is the primary, and node 1 is elected
   *     after it
   */
  public ReplicationGroup(int... order) throws IOException, InterruptedException {
    this.url = nodes.url(order);
    for (int node = 0; node < ThreeNodes.COUNT; node++) {
      servers.add(start(node));
      join(node);
    }
    nodes.awaitTrue(0, ARE_ALL_ONLINE);
    nodes.createDatabase();
    nodes.execute(0, "grant " + RIGHT + " to lanekeeper@'127.0.0.1'");
  }

  private MySqlServer start(int node) throws IOException, InterruptedException {
    return MySqlServer.start(
        nodes.port(node),
        "--server-id=" + (node + 1),
        "--report-host=127.0.0.1",
        "--gtid-mode=ON",
        "--enforce-gtid-consistency=ON",
        "--plugin-load-add=group_replication.so",
        "--group-replication-start-on-boot=OFF",
        "--group-replication-group-name=00000000-0000-0000-0000-000000000001",
        "--group-replication-member-weight=" + (90 - 10 * node),
        "--group-replication-communication-stack=MYSQL",
        "--group-replication-local-address=" + nodes.addresses(node),
        "--group-replication-group-seeds=" + nodes.addresses(0, 1, 2));
  }

  private void join(int node) {
    nodes.execute(
        node,
        "change replication source to source_user = 'root' for channel 'group_replication_recovery'",
        "set global group_replication_bootstrap_group = " + (node == 0),
        "start group_replication",
        "set global group_replication_bootstrap_group = false");
  }

  /** Lets every node accept writes. */
  public void switchToSeveralPrimaries() {
    nodes.execute(0, "select group_replication_switch_to_multi_primary_mode()");
  }

  /** Lets the first node leave the group, and waits until the second accepts writes. */
  public void stopReplicationOnFirstNode() {
    nodes.execute(0, "stop group_replication");
    nodes.awaitTrue(1, "select not @@global.read_only");
  }

  /** Gives the first node, which has left the group, the state that it has after a restart. */
  public void makeFirstNodeWritable() {
    nodes.execute(0, "set global read_only = off");
  }

  public void killThirdNode() {
    servers.get(2).close();
  }

  /** Keeps the workers' user from reading the members of the group. */
  public void revokeRight() {
    nodes.execute(0, "revoke " + RIGHT + " from lanekeeper@'127.0.0.1'");
  }

  public void executeOnFirstNode(String statement) {
    nodes.execute(0, statement);
  }

  @Override
  public String url() {
    return url;
  }

  @Override
  public void holdUpSuccessor() {
    nodes.beginBackup();
  }

  @Override
  public void killFirstNode() {
    servers.get(0).close();
  }

  @Override
  public void releaseSuccessor() {
    nodes.endBackup();
    nodes.awaitTrue(1, ACCEPTS_WRITES);
  }

  @Override
  public void close() {
    servers.forEach(MySqlServer::close);
  }
}
