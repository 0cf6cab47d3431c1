package dev.lanekeeper.testing;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/** The SQL side of a cluster of MariaDB or MySQL, whose nodes count from 0. Not thread-safe. */
final class ThreeNodes {
  static final int COUNT = 3;

  private final List<Integer> ports =
      IntStream.range(0, COUNT).mapToObj(_ -> Tool.freePort()).toList();
  private @Nullable Handle backup;

  int port(int node) {
    return ports.get(node);
  }

  String addresses(int... nodes) {
    return IntStream.of(nodes).mapToObj(node -> "127.0.0.1:" + port(node)).collect(joining(","));
  }

  /** Returns the URL that the manual advises, for a user without administrative rights. */
  String url(int... nodes) {
    return "jdbc:mariadb:sequential://" + addresses(nodes) + "/orders?user=lanekeeper&useSsl=false";
  }

  Jdbi asRoot(int node) {
    return Jdbi.create("jdbc:mariadb://" + addresses(node) + "/" + MariaDbProcess.LOGIN);
  }

  void execute(int node, String... statements) {
    asRoot(node).useHandle(handle -> List.of(statements).forEach(handle::execute));
  }

  void awaitTrue(int node, String query) {
    DatabaseCluster.awaitTrue(asRoot(node), query);
  }

  void createDatabase() {
    execute(
        0,
        "create database orders character set utf8mb4",
        "create user lanekeeper@'127.0.0.1'",
        "grant all on orders.* to lanekeeper@'127.0.0.1'");
  }

  /** Takes the lock of a backup on node 1, which keeps it from applying commits. */
  void beginBackup() {
    backup = asRoot(1).open();
    backup.execute("flush tables with read lock");
  }

  void endBackup() {
    requireNonNull(backup).close();
  }
}
