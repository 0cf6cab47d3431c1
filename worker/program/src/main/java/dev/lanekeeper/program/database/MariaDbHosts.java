package dev.lanekeeper.program.database;

import dev.lanekeeper.common.jdbc.SqlFailures;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.HostAddress;
import org.mariadb.jdbc.export.HaMode;

/**
 * Chooses among the hosts of a URL for MariaDB's driver: the first that answers, or the primary of
 * their replication group. Thread-safe.
 *
 * <p>The driver's own failover is never used. It avoids a healthy host for a minute after one
 * broken connection, and the next host may be a replica that accepts writes. It also replaces a
 * lost session with one that lacks our settings, and the check for lost commits.
 */
final class MariaDbHosts {
  /** How long a login waits for a host whose last login has failed, before it tries the next. */
  private static final Duration RECHECK_TIMEOUT = Duration.ofSeconds(1);

  private static final String UNABLE_TO_CONNECT = "08001";

  private final Set<HostAddress> unreachable = ConcurrentHashMap.newKeySet();

  Connection connect(Configuration url) throws SQLException {
    if (url.addresses().size() < 2) {
      return Driver.connect(url.toBuilder().haMode(HaMode.NONE).build());
    }
    List<HostAddress> hosts = url.addresses().stream().filter(host -> host.primary).toList();
    Search search = new Search();
    for (HostAddress host : hosts) {
      try {
        boolean isQuick = unreachable.contains(host) && !host.equals(hosts.getLast());
        Connection connection = isQuick ? logInQuickly(url, host) : logIn(url, host);
        if (search.acceptOrClose(connection)) {
          return connection;
        }
      } catch (SQLException failure) {
        search.add(failure);
      }
    }
    throw search.failure();
  }

  private Connection logIn(Configuration url, HostAddress host) throws SQLException {
    try {
      Connection connection =
          Driver.connect(url.toBuilder().haMode(HaMode.NONE).addresses(host).build());
      unreachable.remove(host);
      return connection;
    } catch (SQLException failure) {
      if (isAnswer(failure)) {
        unreachable.remove(host);
      } else {
        unreachable.add(host);
      }
      throw failure;
    }
  }

  /** Lets a late login finish in the background, so that a host that is only slow is used again. */
  private Connection logInQuickly(Configuration url, HostAddress host) throws SQLException {
    CompletableFuture<Connection> login = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .name("lanekeeper-login")
        .start(() -> {
          try {
            Connection connection = logIn(url, host);
            if (!login.complete(connection)) {
              connection.close();
            }
          } catch (SQLException | RuntimeException failure) {
            login.completeExceptionally(failure);
          }
        });
    try {
      return login.orTimeout(RECHECK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof SQLException cause) {
        throw cause;
      }
      if (failure.getCause() instanceof TimeoutException) {
        throw new SQLNonTransientConnectionException(host + " does not answer", UNABLE_TO_CONNECT);
      }
      throw failure;
    }
  }

  /** Returns whether a running server has refused the login, as at its limit of connections. */
  private static boolean isAnswer(SQLException failure) {
    return SqlFailures.isRefusedLogin(failure) || !SqlFailures.isConnectionFailure(failure);
  }

  /**
   * What the hosts have answered to one login. After an answer, only the primary of a group is
   * accepted. Not thread-safe.
   */
  private static final class Search {
    private final List<SQLException> refusals = new ArrayList<>();
    private final List<SQLException> outages = new ArrayList<>();
    private Optional<String> group = Optional.empty();

    boolean acceptOrClose(Connection connection) throws SQLException {
      boolean isAccepted = false;
      try {
        Optional<GroupMember> member = GroupMember.of(connection);
        group = group.or(() -> member.map(GroupMember::group));
        isAccepted =
            group
                .map(name -> member.equals(Optional.of(new GroupMember(name, true))))
                .orElse(refusals.isEmpty());
        return isAccepted;
      } finally {
        if (!isAccepted) {
          connection.close();
        }
      }
    }

    void add(SQLException failure) {
      (isAnswer(failure) ? refusals : outages).add(failure);
    }

    SQLException failure() {
      if (!refusals.isEmpty()) {
        return refusals.getFirst();
      }
      if (group.isEmpty() && !outages.isEmpty()) {
        return outages.getFirst();
      }
      return new SQLNonTransientConnectionException(
          "no host of the URL is a primary that is online, accepts writes, and sees a majority of"
              + " its replication group",
          UNABLE_TO_CONNECT);
    }
  }
}
