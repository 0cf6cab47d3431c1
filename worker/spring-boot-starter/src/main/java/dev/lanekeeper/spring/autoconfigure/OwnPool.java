package dev.lanekeeper.spring.autoconfigure;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.jdbc.MySqlTls;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.util.ClassUtils;

/**
 * The pool of {@code lanekeeper.datasource.*}, if that is set. It is no bean of the type {@link
 * DataSource}, which would switch off the one that Spring Boot creates. Thread-safe.
 */
record OwnPool(Optional<DataSource> dataSource) implements Closeable {
  private static final String URL = "lanekeeper.datasource.url";
  private static final int DEFAULT_SIZE = 6;

  static OwnPool of(LanekeeperProperties properties) {
    Optional<String> url = properties.find("datasource.url", String.class);
    if (url.isEmpty() && properties.find("datasource.username", String.class).isPresent()) {
      throw new SetupException("lanekeeper.datasource has a user, but no URL.", "Set " + URL + ".");
    }
    if (url.isPresent()
        && !ClassUtils.isPresent(
            "com.zaxxer.hikari.HikariDataSource", OwnPool.class.getClassLoader())) {
      throw new SetupException(URL + " needs HikariCP.", "Add the dependency com.zaxxer:HikariCP.");
    }
    return new OwnPool(url.map(address -> Hikari.pool(address, properties)));
  }

  /**
   * Throws if there is such a pool, for a feature that must join the application's transactions.
   */
  void requireAbsent(String feature, String alternative) {
    if (dataSource.isPresent()) {
      throw new SetupException(
          feature
              + " must commit together with the application's data, but "
              + URL
              + " gives Lanekeeper connections of its own.",
          "Remove lanekeeper.datasource.*, or " + alternative + ".");
    }
  }

  @Override
  public void close() throws IOException {
    if (dataSource.orElse(null) instanceof Closeable pool) {
      pool.close();
    }
  }

  /** This class is loaded only if HikariCP is on the class path. */
  private static final class Hikari {
    static DataSource pool(String url, LanekeeperProperties properties) {
      HikariDataSource pool = new HikariDataSource();
      pool.setPoolName("lanekeeper");
      pool.setJdbcUrl(MySqlTls.enforce(url));
      pool.setMinimumIdle(1);
      pool.setMaximumPoolSize(
          properties.find("datasource.maximum-pool-size", Integer.class).orElse(DEFAULT_SIZE));
      properties.find("datasource.username", String.class).ifPresent(pool::setUsername);
      properties.find("datasource.password", String.class).ifPresent(pool::setPassword);
      properties
          .find("datasource.driver-class-name", String.class)
          .ifPresent(pool::setDriverClassName);
      return pool;
    }
  }
}
