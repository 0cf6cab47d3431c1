package dev.lanekeeper.worker.handler;

import dev.lanekeeper.engine.internal.runtime.HandlerScope;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the JDBC drivers of handlers known to {@link DriverManager}. That class searches for
 * drivers only once, with the class loader of its first caller, which may be the worker or another
 * handler. Not thread-safe.
 */
final class HandlerDrivers implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HandlerDrivers.class);

  private final List<Driver> registered = new ArrayList<>();

  /**
   * Registers the drivers that a handler's jars list, and PostgreSQL's. A broken one is only
   * logged, because the handler may never use it.
   */
  void register(LoadedCode code) {
    ClassLoader loader = code.classLoader();
    try {
      new HandlerScope(loader, SharedClassLoader::explain).call(() -> registerAll(loader));
    } catch (Exception | ServiceConfigurationError | LinkageError failure) {
      log.warn(
          "a JDBC driver of {} cannot be loaded: {}",
          code.origin(),
          HandlerCandidate.reason(failure));
    }
  }

  /** Initializes the class of each driver, which then registers itself. */
  private boolean registerAll(ClassLoader loader) throws ClassNotFoundException, SQLException {
    // The first driver for a URL wins, and Jdbi must keep getting those of the worker.
    ServiceLoader.load(Driver.class, HandlerDrivers.class.getClassLoader()).forEach(_ -> {});
    Class.forName(org.postgresql.Driver.class.getName(), true, loader);
    for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
      Driver forwarding = new ForwardingDriver(driver);
      DriverManager.registerDriver(forwarding);
      registered.add(forwarding);
    }
    return true;
  }

  @Override
  public void close() {
    for (Driver driver : registered) {
      try {
        DriverManager.deregisterDriver(driver);
      } catch (SQLException failure) {
        log.debug("a handler's driver stays registered", failure);
      }
    }
  }

  /**
   * Serves a handler that calls {@code Jdbi.create(url)}. DriverManager offers a caller only
   * drivers whose classes it can load, and Jdbi has the worker's class loader.
   */
  private record ForwardingDriver(Driver driver) implements Driver {
    @Override
    public Connection connect(String url, Properties info) throws SQLException {
      return driver.connect(url, info);
    }

    @Override
    public boolean acceptsURL(String url) throws SQLException {
      return driver.acceptsURL(url);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) throws SQLException {
      return driver.getPropertyInfo(url, info);
    }

    @Override
    public int getMajorVersion() {
      return driver.getMajorVersion();
    }

    @Override
    public int getMinorVersion() {
      return driver.getMinorVersion();
    }

    @Override
    public boolean jdbcCompliant() {
      return driver.jdbcCompliant();
    }

    @Override
    public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
      return driver.getParentLogger();
    }
  }
}
