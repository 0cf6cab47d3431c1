package dev.lanekeeper.testing;

import com.alibaba.druid.filter.stat.StatFilter;
import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.wall.WallFilter;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import java.util.function.IntSupplier;
import javax.sql.DataSource;

/** A connection pool as an application configures it. */
public record ApplicationPool(DataSource dataSource, IntSupplier activeConnections, Runnable closer)
    implements AutoCloseable {
  /** The pools on which the engine is tested. */
  public enum Kind {
    HIKARI,
    HIKARI_WITHOUT_AUTO_COMMIT,
    DRUID,
    /** Druid with the filters stat and wall, except on H2. */
    DRUID_WITH_WALL
  }

  public static ApplicationPool open(Kind kind, String url, int size) {
    String fullUrl = url.startsWith("jdbc:h2:") ? url + ";MODE=PostgreSQL" : url;
    if (kind == Kind.DRUID || kind == Kind.DRUID_WITH_WALL) {
      DruidDataSource pool = new DruidDataSource();
      pool.setUrl(fullUrl);
      pool.setMaxActive(size);
      pool.setMaxWait(5000);
      pool.setValidationQuery("select 1");
      if (kind == Kind.DRUID_WITH_WALL && !url.startsWith("jdbc:h2:")) {
        pool.setProxyFilters(List.of(new StatFilter(), new WallFilter()));
      }
      return new ApplicationPool(pool, pool::getActiveCount, pool::close);
    }
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(fullUrl);
    config.setMaximumPoolSize(size);
    config.setConnectionTimeout(5000);
    config.setAutoCommit(kind == Kind.HIKARI);
    HikariDataSource pool = new HikariDataSource(config);
    return new ApplicationPool(pool, pool.getHikariPoolMXBean()::getActiveConnections, pool::close);
  }

  @Override
  public void close() {
    closer.run();
  }
}
