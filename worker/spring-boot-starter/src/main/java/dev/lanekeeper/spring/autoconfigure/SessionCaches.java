package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Clears what JPA and MyBatis have cached in the current transaction. A message must not see a copy
 * of a row that an earlier message has since changed with a statement. Stateless.
 */
final class SessionCaches {

  private static final String MYBATIS_HOLDER = "org.mybatis.spring.SqlSessionHolder";

  private SessionCaches() {}

  /** Clears the caches, or throws if the messages need transactions of their own. */
  static void clear() {
    for (Object resource :
        List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
      if (resource.getClass().getName().equals(MYBATIS_HOLDER)) {
        call(requireNonNull(call(resource, "getSqlSession")), "clearCache");
      } else if (SetupChecks.HAS_JPA) {
        Jpa.clear(resource);
      }
    }
  }

  private static @Nullable Object call(Object target, String method) {
    return ReflectionUtils.invokeMethod(ClassUtils.getMethod(target.getClass(), method), target);
  }

  /** Is loaded only if JPA is on the class path. */
  private static final class Jpa {

    static void clear(Object resource) {
      if (resource instanceof EntityManagerHolder holder
          && holder.getEntityManager().isJoinedToTransaction()) {
        if (HandlerActions.hasBeforeCommitAction()) {
          throw new IllegalStateException(
              "a before-commit action may still change the entities of an earlier message");
        }
        holder.getEntityManager().flush();
        holder.getEntityManager().clear();
      }
    }
  }
}
