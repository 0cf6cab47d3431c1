package dev.lanekeeper.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A {@link DatabaseCluster} of Debian's packages mariadb-server, galera-4 and rsync. */
public final class GaleraCluster implements DatabaseCluster {
  private static final Path PROVIDER = Path.of("/usr/lib/galera/libgalera_smm.so");
  private static final Path SERVER = Path.of("/usr/sbin/mariadbd");

  /** As root, rsync would receive a node's data as another user. */
  private static final String USER =
      System.getProperty("user.name").replaceFirst("^root$", "mysql");

  private static final String IS_SYNCED =
      """
      select variable_value = 'Synced'
        from information_schema.global_status
       where variable_name = 'wsrep_local_state_comment'
      """;

  private final ThreeNodes nodes = new ThreeNodes();
  private final List<Process> processes = new ArrayList<>();
  private final List<String> replicationAddresses =
      Stream.generate(GaleraCluster::freeAddress).limit(ThreeNodes.COUNT).toList();

  public GaleraCluster() throws IOException, InterruptedException {
    TestOptions.require(
        Files.exists(PROVIDER) && Files.exists(SERVER), "the packages mariadb-server and galera-4");
    Tool.onThePath("rsync", "rsync");
    for (int node = 0; node < ThreeNodes.COUNT; node++) {
      start(node);
      nodes.awaitTrue(node, IS_SYNCED);
    }
    nodes.createDatabase();
  }

  private void start(int node) throws IOException, InterruptedException {
    Path data = Reaper.newFolder("lanekeeper-galera");
    Files.setOwner(
        data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    List<String> arguments =
        new ArrayList<>(List.of("--no-defaults", "--user=" + USER, "--datadir=" + data));
    if (node == 0) {
      String[] installation =
          Stream.concat(arguments.stream(), Stream.of("--auth-root-authentication-method=normal"))
              .toArray(String[]::new);
      Tool.onThePath("mariadb-install-db", "mariadb-server").run(data, installation);
      arguments.add("--wsrep-new-cluster");
    }
    String address = replicationAddresses.get(node);
    arguments.addAll(
        List.of(
            "--port=" + nodes.port(node),
            "--bind-address=127.0.0.1",
            "--skip-name-resolve",
            "--socket=" + data.resolve("socket"),
            "--log-error=" + data.resolve("server.err"),
            "--binlog-format=ROW",
            "--innodb-autoinc-lock-mode=2",
            "--wsrep-on=ON",
            "--wsrep-provider=" + PROVIDER,
            "--wsrep-cluster-address=gcomm://" + String.join(",", replicationAddresses),
            "--wsrep-node-name=node" + node,
            "--wsrep-node-address=" + address,
            "--wsrep-sst-method=rsync",
            "--wsrep-sst-receive-address=" + freeAddress(),
            "--wsrep-provider-options=gmcast.listen_addr=tcp://%s;ist.recv_addr=%s;gcache.size=32M"
                .formatted(address, freeAddress())));
    processes.add(Tool.at(SERVER).start(data, arguments.toArray(String[]::new)));
  }

  private static String freeAddress() {
    return "127.0.0.1:" + Tool.freePort();
  }

  @Override
  public String url() {
    return nodes.url(0, 1, 2);
  }

  @Override
  public void holdUpSuccessor() {
    nodes.beginBackup();
  }

  @Override
  public void killFirstNode() {
    processes.get(0).destroyForcibly().onExit().join();
  }

  @Override
  public void releaseSuccessor() {
    nodes.endBackup();
    nodes.awaitTrue(1, IS_SYNCED);
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
