package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.engine.NonTransactionalHandler;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

/**
 * Refuses a listener whose methods would not run as their {@code @Async} or {@code @Transactional}
 * says. Immutable.
 */
record AnnotationCheck(ListenerBean listener) {
  /** The methods of the handler interfaces that apply a message. */
  private static final Set<String> APPLYING_METHODS =
      Set.of("handle", "handleBatch", "call", "settle");

  private static final Set<Integer> SEPARATE_PROPAGATIONS =
      Set.of(
          TransactionDefinition.PROPAGATION_REQUIRES_NEW,
          TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
          TransactionDefinition.PROPAGATION_NEVER);

  /** Throws a {@link SetupException} for the first such method. */
  void check(MessageHandler handler) {
    if (handler instanceof MethodDispatcher dispatcher) {
      dispatcher.methods().forEach(method -> check(method, listener.isTransactional()));
      return;
    }
    Stream.of(
            NonTransactionalHandler.class,
            BatchHandler.class,
            EffectHandler.class,
            MessageHandler.class)
        .filter(type -> type.isInstance(handler))
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> APPLYING_METHODS.contains(method.getName()))
        .map(method -> AopUtils.getMostSpecificMethod(method, listener.beanClass()))
        .forEach(
            method -> check(method, List.of(method.getParameterTypes()).contains(Handle.class)));
  }

  private void check(Method method, boolean runsInTransaction) {
    Class<?> beanClass = listener.beanClass();
    String name = ClassUtils.getQualifiedMethodName(method, beanClass);
    if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class)) {
      throw new SetupException(
          name
              + " has @Async, so its message would count as applied before the work is done. Events"
              + " could be lost or change their order.",
          "Remove @Async. Message groups already run in parallel; see lanekeeper.concurrency.");
    }
    List<String> attributes = runsInTransaction ? conflictingAttributes(method) : List.of();
    if (!attributes.isEmpty()) {
      throw new SetupException(
          "The @Transactional of "
              + name
              + " sets "
              + String.join(" and ", attributes)
              + ", but the method must join the message's transaction. That one is READ COMMITTED"
              + " and writable, has Lanekeeper's timeouts, and rolls back on every exception.",
          "Give the method a plain @Transactional. Replace an isolation level with 'select ... for"
              + " update', and a timeout with lanekeeper.handler-timeout. Or keep the attributes,"
              + " and set @LaneListener(transactional = false).");
    }
  }

  /** Returns the attributes that leave the message's transaction, or that Spring ignores in it. */
  private List<String> conflictingAttributes(Method method) {
    var source = new AnnotationTransactionAttributeSource(false);
    source.setEmbeddedValueResolver(listener.environment()::resolvePlaceholders);
    TransactionAttribute attribute = source.getTransactionAttribute(method, listener.beanClass());
    List<String> names = new ArrayList<>();
    if (attribute == null) {
      return names;
    }
    if (SEPARATE_PROPAGATIONS.contains(attribute.getPropagationBehavior())) {
      names.add("propagation");
    }
    if (attribute.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT
        && attribute.getIsolationLevel() != TransactionDefinition.ISOLATION_READ_COMMITTED) {
      names.add("isolation");
    }
    if (attribute.isReadOnly()) {
      names.add("readOnly");
    }
    if (attribute.getTimeout() != TransactionDefinition.TIMEOUT_DEFAULT) {
      names.add("timeout");
    }
    if (attribute instanceof RuleBasedTransactionAttribute rules
        && rules.getRollbackRules().stream().anyMatch(NoRollbackRuleAttribute.class::isInstance)) {
      names.add("noRollbackFor");
    }
    return names;
  }
}
