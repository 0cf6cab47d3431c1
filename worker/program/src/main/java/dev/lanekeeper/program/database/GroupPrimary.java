package dev.lanekeeper.program.database;

import dev.lanekeeper.common.jdbc.SqlFailures;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.HostAddress;
import org.mariadb.jdbc.export.HaMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the primary of MySQL Group Replication among the hosts of a URL. MariaDB's driver takes the
 * first host that answers, and the group may have elected another. Read-only servers outside a
 * group are not left, because the next host could be a replica that accepts writes. Thread-safe.
 */
final class GroupPrimary {
  private static final Logger log = LoggerFactory.getLogger(GroupPrimary.class);

  private static final String ROLE =
      """
      show global variables
       where variable_name in ('group_replication_group_name', 'read_only')
      """;

  /**
   * The role of a server.
   *
   * @param group the name of its replication group; empty if it has none
   */
  private record Role(String group, boolean isReadOnly) {}

  /** Is tried first, so that an unreachable host does not delay every login. */
  private volatile @Nullable HostAddress lastPrimary;

  /**
   * Replaces a connection to a secondary with one to its primary. Returns the given connection if
   * it leads to no secondary, or if no host of its URL is the primary at present.
   */
  Connection follow(Connection first) throws SQLException {
    Configuration url = first.getContext().getConf();
    if (url.addresses().size() < 2) {
      return first;
    }
    Role role = readRole(first);
    if (!role.isReadOnly() || role.group().isEmpty()) {
      return first;
    }
    for (HostAddress host : otherHosts(url, first.getClient().getHostAddress())) {
      Optional<Connection> primary = connectIfPrimary(url, host, role.group());
      if (primary.isPresent()) {
        lastPrimary = host;
        first.close();
        return primary.get();
      }
    }
    return first;
  }

  /** The hosts before the current one come last, because the driver has just failed on them. */
  private List<HostAddress> otherHosts(Configuration url, HostAddress current) {
    List<HostAddress> hosts = new ArrayList<>(url.addresses());
    Collections.rotate(hosts, -hosts.indexOf(current));
    hosts.remove(current);
    HostAddress preferred = lastPrimary;
    if (hosts.remove(preferred)) {
      hosts.addFirst(preferred);
    }
    return hosts;
  }

  private static Optional<Connection> connectIfPrimary(
      Configuration url, HostAddress host, String group) {
    try {
      Connection connection =
          Driver.connect(url.toBuilder().haMode(HaMode.NONE).addresses(host).build());
      if (readRole(connection).equals(new Role(group, false))) {
        return Optional.of(connection);
      }
      connection.close();
    } catch (SQLException unavailable) {
      log.debug(
          "cannot ask {} for its role: {}", host, SqlFailures.firstLine(unavailable.getMessage()));
    }
    return Optional.empty();
  }

  /** Closes the connection if that fails. */
  private static Role readRole(Connection connection) throws SQLException {
    Map<String, String> variables = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(ROLE)) {
      while (rows.next()) {
        variables.put(rows.getString(1), rows.getString(2));
      }
    } catch (SQLException failure) {
      connection.close();
      throw failure;
    }
    return new Role(
        variables.getOrDefault("group_replication_group_name", ""),
        !"OFF".equals(variables.get("read_only")));
  }
}
