package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.ErrorText;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/**
 * Checks that workers write to one node of a database cluster at a time. Only a URL can show that
 * they do not, so on a cluster whose nodes all accept writes, the check states the rule.
 */
record WritingNodeCheck(SqlDatabase database) implements Check {
  private static final String REASON =
      "row locks are local to a node, and a node that is behind looks as if it had lost commits";

  private static final String MANUAL = "; see worker/docs/databases.md#clusters";

  /** MariaDB's driver takes {@code failover} for {@code loadbalance}. */
  private static final Pattern BALANCING_MYSQL_URL =
      Pattern.compile(
          "^jdbc:(mysql\\+srv:loadbalance:|(mariadb|mysql):(load-?balance|failover)://[^/]*,)",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern BALANCING_POSTGRES_URL =
      Pattern.compile(
          "^jdbc:postgresql://[^/]*,(?!.*[?&]targetServerType=(primary|master)).*[?&]loadBalanceHosts=true",
          Pattern.CASE_INSENSITIVE);

  private static final String CLUSTER_VARIABLES =
      """
      show global variables
       where variable_name in ('wsrep_on', 'group_replication_single_primary_mode')
      """;

  @Override
  public String name() {
    return "database cluster";
  }

  @Override
  public List<Finding> examine() {
    try {
      return database.reading().withHandle(this::examine).stream().toList();
    } catch (JdbiException | SQLException refused) {
      // An exception would stop the start.
      return List.of(Finding.notChecked(name(), ErrorText.brief(refused)));
    }
  }

  private Optional<Finding> examine(Handle handle) throws SQLException {
    return remedyForSpreading(handle.getConnection().getMetaData().getURL())
        .map(remedy ->
            warning("the URL spreads connections over several nodes", REASON, remedy + MANUAL))
        .or(() -> clusterWithSeveralWriters(handle).map(this::rule));
  }

  /** Returns how to change a URL that spreads connections; empty for any other URL. */
  static Optional<String> remedyForSpreading(String url) {
    if (BALANCING_MYSQL_URL.matcher(url).find()) {
      return Optional.of(
          "write jdbc:mariadb:sequential://, with the same order of hosts everywhere");
    }
    return BALANCING_POSTGRES_URL.matcher(url).find()
        ? Optional.of("add targetServerType=primary to it")
        : Optional.empty();
  }

  private Optional<String> clusterWithSeveralWriters(Handle handle) {
    if (database.product() != DatabaseProduct.MARIADB) {
      return Optional.empty();
    }
    List<Map.Entry<String, String>> variables =
        handle
            .select(CLUSTER_VARIABLES)
            .map((row, _) -> Map.entry(row.getString(1), row.getString(2)))
            .list();
    if (variables.contains(Map.entry("wsrep_on", "ON"))) {
      return Optional.of("a Galera cluster");
    }
    return variables.contains(Map.entry("group_replication_single_primary_mode", "OFF"))
        ? Optional.of("a replication group with several primaries")
        : Optional.empty();
  }

  private Finding rule(String cluster) {
    return note(
        "the server belongs to " + cluster + "; Lanekeeper needs one writing node at a time",
        REASON,
        "send all workers and commands to the same node, also through a proxy" + MANUAL);
  }
}
