package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import com.baomidou.dynamic.datasource.DynamicRoutingDataSource;
import com.baomidou.dynamic.datasource.toolkit.DynamicDataSourceContextHolder;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A data source that selects a database by a key of the current thread. Implementations are
 * thread-safe.
 */
abstract sealed class Router {
  private static final Logger log = LoggerFactory.getLogger(Router.class);

  /** The prefixes of the classes of pools and drivers, which always connect to one database. */
  private static final List<String> PLAIN_DATA_SOURCES =
      List.of(
          "com.alibaba.druid.pool.DruidDataSource",
          "com.mchange.",
          "com.mysql.",
          "com.zaxxer.",
          "io.agroal.",
          "oracle.ucp.",
          "org.apache.commons.dbcp",
          "org.apache.tomcat.",
          "org.h2.",
          "org.mariadb.",
          "org.postgresql.",
          "org.springframework.jdbc.datasource.AbstractDriverBasedDataSource",
          "org.springframework.jdbc.datasource.embedded.");

  /** Returns the current thread's key. */
  abstract @Nullable Object key();

  /** Returns the data source for the current thread's key. */
  abstract DataSource target();

  /** Returns the data sources that {@link #select} can select, by their keys. */
  Map<String, DataSource> selectable() {
    return Map.of();
  }

  /** Sets the current thread's key, and returns the action that restores the previous one. */
  Runnable select(String key) {
    throw new IllegalStateException("only the application can select " + key);
  }

  /**
   * Returns the router behind a data source and Spring's proxies. Logs a warning if it is neither a
   * supported router nor a known pool.
   */
  static Optional<Router> behind(DataSource dataSource) {
    DataSource target = unwrap(dataSource);
    if (target instanceof AbstractRoutingDataSource routing) {
      return Optional.of(new OfSpring(routing));
    }
    if (extendsOneOf(target, List.of("com.baomidou.dynamic.datasource.DynamicRoutingDataSource"))) {
      return Optional.of(new OfDynamicDatasource(target));
    }
    if (!extendsOneOf(target, PLAIN_DATA_SOURCES)) {
      log.warn(
          "{} may route or shard statements, which Lanekeeper cannot check. A message is applied once only if its handler writes to the database that has the inbox; name a plain pool with @LaneListener(dataSource)",
          target.getClass().getName());
    }
    return Optional.empty();
  }

  private static DataSource unwrap(DataSource dataSource) {
    if (AopProxyUtils.getSingletonTarget(dataSource) instanceof DataSource advised) {
      return unwrap(advised);
    }
    return dataSource instanceof DelegatingDataSource proxy && proxy.getTargetDataSource() != null
        ? unwrap(proxy.getTargetDataSource())
        : dataSource;
  }

  private static boolean extendsOneOf(DataSource dataSource, List<String> prefixes) {
    return Stream.<Class<?>>iterate(
            ClassUtils.getUserClass(dataSource), type -> type != Object.class, Class::getSuperclass)
        .anyMatch(type -> prefixes.stream().anyMatch(type.getName()::startsWith));
  }

  /** Spring's router, whose key and target are available only through protected methods. */
  private static final class OfSpring extends Router {
    private static final Method KEY = method("determineCurrentLookupKey");
    private static final Method TARGET = method("determineTargetDataSource");

    private final AbstractRoutingDataSource router;

    OfSpring(AbstractRoutingDataSource router) {
      this.router = router;
    }

    private static Method method(String name) {
      Method method =
          requireNonNull(ReflectionUtils.findMethod(AbstractRoutingDataSource.class, name));
      ReflectionUtils.makeAccessible(method);
      return method;
    }

    @Override
    @Nullable Object key() {
      return ReflectionUtils.invokeMethod(KEY, router);
    }

    @Override
    DataSource target() {
      return (DataSource) requireNonNull(ReflectionUtils.invokeMethod(TARGET, router));
    }
  }

  /** The router behind {@code @DS}. Is loaded only if dynamic-datasource is on the class path. */
  private static final class OfDynamicDatasource extends Router {
    private final DynamicRoutingDataSource router;

    OfDynamicDatasource(DataSource router) {
      this.router = (DynamicRoutingDataSource) router;
    }

    @Override
    @Nullable Object key() {
      return DynamicDataSourceContextHolder.peek();
    }

    @Override
    DataSource target() {
      return router.determineDataSource();
    }

    @Override
    Map<String, DataSource> selectable() {
      return router.getDataSources();
    }

    @Override
    Runnable select(String key) {
      DynamicDataSourceContextHolder.push(key);
      return DynamicDataSourceContextHolder::poll;
    }
  }
}
