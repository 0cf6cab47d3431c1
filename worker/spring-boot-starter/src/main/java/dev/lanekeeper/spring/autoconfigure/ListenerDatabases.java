package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.spring.internal.CompletedTransactions;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.ReflectionUtils;

/**
 * Finds and checks the data source and the transaction manager of each listener. Methods throw a
 * {@link SetupException} for unsafe set-ups. Thread-safe.
 */
final class ListenerDatabases {
  private final ApplicationContext context;
  private final Set<String> replicaKeys;
  private final Map<DataSource, Optional<Router>> routers = new ConcurrentHashMap<>();

  /**
   * The databases that listeners select in the primary data source's router, except its default.
   */
  private final Set<DataSource> selectedPools = ConcurrentHashMap.newKeySet();

  ListenerDatabases(ApplicationContext context, Set<String> replicaKeys) {
    this.context = context;
    this.replicaKeys = replicaKeys;
  }

  /** Returns the database of the outbox, and of listeners that name none. */
  ListenerDatabase primary() {
    return checked(
        SetupChecks.dataSource(context),
        SetupChecks.unique(context, PlatformTransactionManager.class),
        Optional.empty());
  }

  /** Returns the database that a listener names, or empty if it uses the primary one. */
  Optional<ListenerDatabase> of(ListenerBean listener) {
    Optional<PlatformTransactionManager> manager =
        listener
            .transactionManager()
            .map(name ->
                bean(name, PlatformTransactionManager.class)
                    .orElseThrow(() ->
                        unknown(
                            listener.origin("transactionManager"),
                            name,
                            beanNames(PlatformTransactionManager.class))));
    if (listener.dataSource().isEmpty()) {
      return manager.map(named ->
          checked(
              dataSourceOf(named).orElseGet(() -> SetupChecks.dataSource(context)),
              named,
              Optional.empty()));
    }
    String name = listener.dataSource().get();
    Optional<DataSource> bean = bean(name, DataSource.class).map(SetupChecks::unwrap);
    DataSource dataSource = bean.orElseGet(() -> SetupChecks.dataSource(context));
    Optional<String> key = bean.isPresent() ? Optional.empty() : keyOf(listener, dataSource, name);
    return Optional.of(checked(dataSource, manager.orElseGet(() -> managerOf(dataSource)), key));
  }

  /**
   * Returns the pool that a listener without a transaction names. It needs no transaction manager.
   */
  Optional<DataSource> poolOf(ListenerBean listener) {
    return listener
        .dataSource()
        .flatMap(name -> bean(name, DataSource.class))
        .map(SetupChecks::unwrap)
        .map(named -> router(named).map(Router::target).orElse(named))
        .or(() -> of(listener).map(ListenerDatabase::fixedPool));
  }

  /** Returns the first pool that a listener names, if the primary one is ShardingSphere's. */
  Optional<DataSource> substituteForShards(List<ListenerBean> listeners) {
    return isPrimarySharded()
        ? listeners.stream().flatMap(listener -> poolOf(listener).stream()).findFirst()
        : Optional.empty();
  }

  boolean isPrimarySharded() {
    try {
      return Wrappers.isSharded(SetupChecks.dataSource(context));
    } catch (SQLException _) {
      return false; // The engine reports this when it connects.
    }
  }

  /** Checks a key of the router, and returns it unless it selects the default database. */
  private Optional<String> keyOf(ListenerBean listener, DataSource primary, String key) {
    Map<String, DataSource> pools = router(primary).map(Router::selectable).orElse(Map.of());
    DataSource pool = pools.get(key);
    if (pool == null) {
      Set<String> names = beanNames(DataSource.class);
      names.addAll(pools.keySet());
      throw unknown(listener.origin("dataSource"), key, names);
    }
    if (pool.equals(router(primary).orElseThrow().target())) {
      return Optional.empty();
    }
    selectedPools.add(pool);
    return Optional.of(key);
  }

  /**
   * Throws if the primary data source currently selects the database of a listener. That database
   * has an outbox table too, but no relay.
   */
  void requireOutboxDatabase(DataSource primary) {
    if (!selectedPools.isEmpty()) {
      Router router = router(primary).orElseThrow();
      if (selectedPools.contains(router.target())) {
        throw new IllegalTransactionStateException(
            "cannot send in the data source '"
                + router.key()
                + "'; the outbox is in the default data source");
      }
    }
  }

  /** Lets the outbox recognize the after-commit actions of all managers of its data source. */
  void watchTransactions(DataSource primary) {
    managersOf(primary).forEach(manager -> CompletedTransactions.watch(manager, primary));
  }

  private ListenerDatabase checked(
      DataSource dataSource, PlatformTransactionManager manager, Optional<String> key) {
    SetupChecks.checkTransactions(context, manager, dataSource);
    return new ListenerDatabase(dataSource, manager, router(dataSource), key, replicaKeys);
  }

  private Optional<Router> router(DataSource dataSource) {
    return routers.computeIfAbsent(dataSource, Router::behind);
  }

  private PlatformTransactionManager managerOf(DataSource dataSource) {
    List<PlatformTransactionManager> managers = managersOf(dataSource);
    return managers.size() == 1
        ? managers.getFirst()
        : SetupChecks.unique(context, PlatformTransactionManager.class);
  }

  private List<PlatformTransactionManager> managersOf(DataSource dataSource) {
    return context.getBeanProvider(PlatformTransactionManager.class).stream()
        .filter(manager -> dataSourceOf(manager).equals(Optional.of(dataSource)))
        .toList();
  }

  /** Uses reflection, because the managers for JDBC, JPA and Hibernate share no such interface. */
  private static Optional<DataSource> dataSourceOf(PlatformTransactionManager manager) {
    Method getter = ReflectionUtils.findMethod(manager.getClass(), "getDataSource");
    return getter != null
            && getter.trySetAccessible()
            && ReflectionUtils.invokeMethod(getter, manager) instanceof DataSource dataSource
        ? Optional.of(SetupChecks.unwrap(dataSource))
        : Optional.empty();
  }

  private <T> Optional<T> bean(String name, Class<T> type) {
    return context.containsBean(name) && context.isTypeMatch(name, type)
        ? Optional.of(context.getBean(name, type))
        : Optional.empty();
  }

  private Set<String> beanNames(Class<?> type) {
    return new TreeSet<>(List.of(context.getBeanNamesForType(type)));
  }

  private static SetupException unknown(String origin, String name, Set<String> known) {
    return new SetupException(
        origin + " names '" + name + "', which does not exist.", "Use one of " + known + ".");
  }
}
