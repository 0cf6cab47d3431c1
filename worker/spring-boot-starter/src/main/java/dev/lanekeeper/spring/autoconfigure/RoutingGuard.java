package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.Proxies;
import jakarta.persistence.EntityManager;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Rejects a message whose handler switches a {@link Router} to another database. The transaction
 * already has its connection, so the statement would silently run in the wrong one. Confined to the
 * thread of one transaction.
 *
 * <p>The guard replaces the resources that Spring has bound to the thread, through which {@code
 * JdbcTemplate}, MyBatis and JPA find the transaction. A nested {@code REQUIRES_NEW} suspends them,
 * and is therefore routed as usual.
 */
final class RoutingGuard {
  private final Router router;
  private final Set<String> replicaKeys;
  private final @Nullable Object ownKey;
  private final DataSource ownTarget;
  private @Nullable RejectedMessageException violation;

  /**
   * Creates a guard for the database that the router currently selects.
   *
   * @param replicaKeys the keys whose statements may run in that database too
   */
  RoutingGuard(Router router, Set<String> replicaKeys) {
    this.router = router;
    this.replicaKeys = replicaKeys;
    this.ownKey = router.key();
    this.ownTarget = router.target();
  }

  /** Guards the transaction that has just begun on a data source. */
  void install(DataSource dataSource) {
    ConnectionHolder holder =
        (ConnectionHolder)
            requireNonNull(TransactionSynchronizationManager.getResource(dataSource));
    rebind(dataSource, new GuardedHolder(holder, guard(holder.getConnection())));
    if (SetupChecks.HAS_JPA) {
      Jpa.install(this);
    }
  }

  /** Throws if a statement was refused, even if the handler has caught the exception. */
  void requireNoViolation() {
    if (violation != null) {
      throw violation;
    }
  }

  private void requireOwnDatabase() {
    Object key = router.key();
    if (!Objects.equals(key, ownKey)
        && !replicaKeys.contains(String.valueOf(key))
        && !router.target().equals(ownTarget)) {
      violation =
          new RejectedMessageException(
              "a statement is meant for the data source '"
                  + key
                  + "', but would run in the message's transaction on "
                  + (ownKey == null ? "the default data source" : "'" + ownKey + "'")
                  + ". Run it with @Transactional(propagation = REQUIRES_NEW), or in a listener"
                  + " with @LaneListener(dataSource). If it only reads a replica, add the key to"
                  + " lanekeeper.replica-keys");
      throw violation;
    }
  }

  private Connection guard(Connection connection) {
    return Proxies.proxy(
        Connection.class,
        (_, method, arguments) -> {
          if (!Statement.class.isAssignableFrom(method.getReturnType())) {
            return Proxies.call(connection, method, arguments);
          }
          // Check before the statement is prepared, which can fail if its table is elsewhere.
          requireOwnDatabase();
          return guard(
              method.getReturnType(), requireNonNull(Proxies.call(connection, method, arguments)));
        });
  }

  /** Checks each use of a statement, because MyBatis can reuse it under another key. */
  private Object guard(Class<?> type, Object statement) {
    return Proxies.proxy(
        type,
        (_, method, arguments) -> {
          String name = method.getName();
          if (name.equals("addBatch") || (name.startsWith("execute") && !name.endsWith("Batch"))) {
            requireOwnDatabase();
          }
          return Proxies.call(statement, method, arguments);
        });
  }

  private static void rebind(Object key, Object resource) {
    TransactionSynchronizationManager.unbindResource(key);
    TransactionSynchronizationManager.bindResource(key, resource);
  }

  /** Shares the rollback-only mark with the holder that the transaction manager keeps. */
  private static final class GuardedHolder extends ConnectionHolder {
    private final ConnectionHolder original;

    GuardedHolder(ConnectionHolder original, Connection guarded) {
      super(guarded, true);
      this.original = original;
      setSynchronizedWithTransaction(original.isSynchronizedWithTransaction());
      if (original.hasTimeout()) {
        setTimeoutInMillis(original.getTimeToLiveInMillis());
      }
    }

    @Override
    public void setRollbackOnly() {
      original.setRollbackOnly();
    }

    @Override
    public void resetRollbackOnly() {
      original.resetRollbackOnly();
    }

    @Override
    public boolean isRollbackOnly() {
      return original.isRollbackOnly();
    }
  }

  /**
   * Checks the calls of the entity manager, because its statements run later, at the flush. Is
   * loaded only if JPA is on the class path.
   */
  private static final class Jpa {
    private static final Set<String> WITHOUT_DATA_ACCESS =
        Set.of(
            "getTransaction", "isJoinedToTransaction", "isOpen", "equals", "hashCode", "toString");

    static void install(RoutingGuard guard) {
      Map.copyOf(TransactionSynchronizationManager.getResourceMap())
          .forEach((key, resource) -> {
            if (resource instanceof EntityManagerHolder holder) {
              rebind(key, new ActiveHolder(guard(guard, holder.getEntityManager())));
            }
          });
    }

    private static EntityManager guard(RoutingGuard guard, EntityManager entities) {
      // Spring also calls methods of the vendor's interfaces, such as Hibernate's Session.
      return (EntityManager)
          Proxy.newProxyInstance(
              entities.getClass().getClassLoader(),
              ClassUtils.getAllInterfaces(entities),
              (_, method, arguments) -> {
                if (!WITHOUT_DATA_ACCESS.contains(method.getName())) {
                  guard.requireOwnDatabase();
                }
                return Proxies.call(entities, method, arguments);
              });
    }

    private static final class ActiveHolder extends EntityManagerHolder {
      ActiveHolder(EntityManager entities) {
        super(entities);
        setSynchronizedWithTransaction(true);
        setTransactionActive(true);
      }
    }
  }
}
