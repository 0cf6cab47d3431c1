package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** Finds the objects behind JDBC's wrappers, without a dependency on their libraries. Stateless. */
public final class Wrappers {
  private static final List<Class<?>> DRIVER_CONNECTIONS =
      loadable(
          "org.postgresql.core.BaseConnection",
          "org.mariadb.jdbc.Connection",
          "com.mysql.cj.jdbc.JdbcConnection",
          "org.h2.jdbc.JdbcConnection");

  private static final List<Class<?>> SHARDING_CONNECTIONS =
      loadable("org.apache.shardingsphere.driver.jdbc.core.connection.ShardingSphereConnection");

  private Wrappers() {}

  /** Returns whether ShardingSphere routes the statements of a data source. */
  public static boolean isSharded(DataSource dataSource) throws SQLException {
    if (SHARDING_CONNECTIONS.isEmpty()) {
      return false;
    }
    try (Connection connection = dataSource.getConnection()) {
      return unwrap(connection, SHARDING_CONNECTIONS).isPresent();
    }
  }

  /**
   * Returns the driver's connection. Asks for the driver's own type, because some proxies, such as
   * Spring's lazy one, return themselves as a {@link Connection}.
   */
  public static Connection physical(Connection connection) throws SQLException {
    Optional<Object> physical = unwrap(connection, DRIVER_CONNECTIONS);
    return physical.isPresent() ? (Connection) physical.get() : connection.unwrap(Connection.class);
  }

  /**
   * Ends the driver's connection, even during a statement. It is closed too, because H2 ignores an
   * abort, and MariaDB's driver would reconnect through a failover URL. May block.
   */
  public static void discard(Connection connection) throws SQLException {
    // Druid unwraps even a connection that is back in the pool, where others may be using it.
    if (!connection.isClosed()) {
      try (Connection physical = physical(connection)) {
        physical.abort(Runnable::run);
      }
    }
  }

  /** Returns the wrapped object that has one of the given types. */
  static Optional<Object> unwrap(Wrapper wrapper, List<Class<?>> types) throws SQLException {
    for (Class<?> type : types) {
      if (wrapper.isWrapperFor(type)) {
        return Optional.ofNullable(wrapper.unwrap(type));
      }
    }
    return Optional.empty();
  }

  /** Returns those of the named classes that are on the class path. */
  static List<Class<?>> loadable(String... names) {
    List<Class<?>> types = new ArrayList<>();
    for (String name : names) {
      load(name).ifPresent(types::add);
    }
    return List.copyOf(types);
  }

  private static Optional<Class<?>> load(String name) {
    try {
      return Optional.of(Class.forName(name, false, Wrappers.class.getClassLoader()));
    } catch (ClassNotFoundException | LinkageError absent) {
      return Optional.empty();
    }
  }
}
