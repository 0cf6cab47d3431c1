package dev.lanekeeper.e2e.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.LedgerDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates users that have exactly the rights that the manual lists. */
final class DocumentedRights {
  private final StockCluster cluster;
  private final Map<String, String> resources;

  DocumentedRights(StockCluster cluster, String topic, String group) {
    this.cluster = cluster;
    this.resources =
        Map.of(
            "topic", "Topic:" + topic,
            "group", "Group:" + group + "*",
            "%DLQ%GROUP", "Topic:%DLQ%" + group);
  }

  /**
   * Creates a user of RocketMQ, and returns the variables with its credentials.
   *
   * @param purposes texts that each select one row of the manual's table by its first cell
   */
  Map<String, String> brokerUser(String name, String... purposes) throws IOException {
    String secret = "k" + UUID.randomUUID();
    cluster.admin("createUser -c DefaultCluster -t Normal -u " + name + " -p " + secret);
    for (String purpose : purposes) {
      List<String> row = row(purpose);
      String resourceList =
          Stream.of(row.get(2).split(", ", -1))
              .map(word -> requireNonNull(resources.get(word), word))
              .collect(Collectors.joining(","));
      cluster.admin(
          "createAcl -c DefaultCluster -d Allow -s User:%s -r %s -a %s"
              .formatted(name, resourceList, row.get(1).replace(" ", "")));
    }
    return Map.of("LANEKEEPER_ACCESS_KEY", name, "LANEKEEPER_SECRET_KEY", secret);
  }

  private static List<String> row(String purpose) throws IOException {
    List<List<String>> rows =
        lines("worker/docs/clusters.md")
            .dropWhile(line -> !line.equals("| for | actions | on |"))
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> Stream.of(line.replace("`", "").split("\\|")).skip(1))
            .map(cells -> cells.map(String::strip).toList())
            .filter(cells -> cells.get(0).contains(purpose))
            .toList();
    assertThat(rows).as("the rights for %s", purpose).hasSize(1);
    return rows.get(0);
  }

  /** Creates the user {@code worker} of a PostgreSQL database, and returns its URL. */
  static String databaseUser(LedgerDatabase administrator) throws IOException {
    administrator.execute("create role worker login");
    administrator.execute("revoke all on schema public from public");
    lines("sql/README.md")
        .filter(line -> line.matches(" +grant .* schema public to worker;"))
        .forEach(administrator::execute);
    return administrator.url().replace("user=postgres", "user=worker");
  }

  private static Stream<String> lines(String page) throws IOException {
    return Files.readAllLines(Checkout.ROOT.resolve(page)).stream();
  }
}
