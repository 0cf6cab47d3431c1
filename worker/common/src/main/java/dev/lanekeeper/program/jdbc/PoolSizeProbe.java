package dev.lanekeeper.program.jdbc;

import java.util.List;
import javax.sql.DataSource;

/**
 * Reads the maximum size of a connection pool by reflection, without a dependency on the pool's
 * library. Stateless.
 */
final class PoolSizeProbe {
  /** The getters of HikariCP, of Druid and Tomcat, of DBCP, and of c3p0. */
  private static final List<String> GETTERS =
      List.of("getMaximumPoolSize", "getMaxActive", "getMaxTotal", "getMaxPoolSize");

  private static final int UNKNOWN_POOL_SIZE = 10;

  private PoolSizeProbe() {}

  static int of(DataSource dataSource) {
    return GETTERS.stream()
        .mapToInt(getter -> read(dataSource, getter))
        .filter(size -> size > 0)
        .findFirst()
        .orElse(UNKNOWN_POOL_SIZE);
  }

  private static int read(DataSource dataSource, String getter) {
    try {
      return dataSource.getClass().getMethod(getter).invoke(dataSource) instanceof Integer size
          ? size
          : 0;
    } catch (ReflectiveOperationException otherPool) {
      return 0;
    }
  }
}
