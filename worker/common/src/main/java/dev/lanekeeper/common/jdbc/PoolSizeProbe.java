package dev.lanekeeper.common.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the maximum size of a connection pool by reflection, without a dependency on the pool's
 * library. Finds the pool behind proxies and routers, which pass {@link DataSource#unwrap} on to
 * their current target. Stateless.
 */
final class PoolSizeProbe {
  private static final Logger log = LoggerFactory.getLogger(PoolSizeProbe.class);

  /** The getters of HikariCP, of Druid and Tomcat, of DBCP, and of c3p0. */
  private static final List<String> GETTERS =
      List.of("getMaximumPoolSize", "getMaxActive", "getMaxTotal", "getMaxPoolSize");

  private static final List<Class<?>> POOLS =
      Wrappers.loadable(
          "com.zaxxer.hikari.HikariDataSource",
          "com.alibaba.druid.pool.DruidDataSource",
          "org.apache.tomcat.jdbc.pool.DataSource",
          "org.apache.commons.dbcp2.BasicDataSource",
          "com.mchange.v2.c3p0.ComboPooledDataSource");

  private static final int UNKNOWN_POOL_SIZE = 10;

  private PoolSizeProbe() {}

  static int of(DataSource dataSource) {
    return sizeOf(dataSource)
        .or(() -> poolBehind(dataSource).flatMap(PoolSizeProbe::sizeOf))
        .orElse(UNKNOWN_POOL_SIZE);
  }

  private static Optional<Object> poolBehind(DataSource dataSource) {
    try {
      return Wrappers.unwrap(dataSource, POOLS);
    } catch (SQLException | UnsupportedOperationException opaque) {
      log.debug("cannot look for a pool behind {}", dataSource.getClass(), opaque);
      return Optional.empty();
    }
  }

  private static Optional<Integer> sizeOf(Object pool) {
    return GETTERS.stream().flatMap(getter -> read(pool, getter)).findFirst();
  }

  private static Stream<Integer> read(Object pool, String getter) {
    try {
      return pool.getClass().getMethod(getter).invoke(pool) instanceof Integer size && size > 0
          ? Stream.of(size)
          : Stream.empty();
    } catch (ReflectiveOperationException otherPool) {
      return Stream.empty();
    }
  }
}
