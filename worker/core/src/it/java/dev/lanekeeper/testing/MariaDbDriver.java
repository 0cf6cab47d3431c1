package dev.lanekeeper.testing;

import dev.lanekeeper.common.jdbc.Proxies;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.ServiceLoader;
import javax.sql.DataSource;

/** A version of MariaDB's driver that an application may bring. The build copies its jar. */
public final class MariaDbDriver implements AutoCloseable {
  private final URLClassLoader loader;
  private final Driver driver;

  public MariaDbDriver(String version) throws IOException {
    Path jar = Path.of("target", "drivers", "mariadb-java-client-" + version + ".jar");
    loader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    driver = ServiceLoader.load(Driver.class, loader).findFirst().orElseThrow();
  }

  public Connection connect(String url) throws SQLException {
    return driver.connect(url, new Properties());
  }

  /** Returns a data source without a pool. */
  public DataSource dataSource(String url) {
    return Proxies.proxy(
        DataSource.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "getConnection" -> connect(url);
              case "isWrapperFor" -> false;
              default -> Proxies.call(this, method, arguments);
            });
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
