package dev.lanekeeper.spring.autoconfigure;

import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * The database of a listener, and the manager of its transactions. Immutable.
 *
 * @param dataSource the data source that the manager controls
 * @param router the router behind that data source
 * @param key the key by which the router selects the database, unless it is the default one
 * @param replicaKeys the router's keys whose statements may run in this database too
 */
record ListenerDatabase(
    DataSource dataSource,
    PlatformTransactionManager manager,
    Optional<Router> router,
    Optional<String> key,
    Set<String> replicaKeys) {

  /** Returns the data source for the engine's own statements, which set no key. */
  DataSource pool() {
    return key.map(name -> router.orElseThrow().selectable().get(name)).orElse(dataSource);
  }

  /** Returns a pool that stays the same if a handler leaves a router's key on its thread. */
  DataSource fixedPool() {
    return key.isPresent() ? pool() : router.map(Router::target).orElse(dataSource);
  }

  /** Lets the router select this database, and returns the action that ends the selection. */
  Runnable select() {
    return key.map(name -> router.orElseThrow().select(name)).orElse(() -> {});
  }
}
