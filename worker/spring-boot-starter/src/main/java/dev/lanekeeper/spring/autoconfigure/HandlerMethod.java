package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.spring.LaneHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A {@link LaneHandler} method, which is called through the Spring proxy of its bean. Immutable.
 */
final class HandlerMethod {
  private static final Set<Integer> SEPARATE_PROPAGATIONS =
      Set.of(
          TransactionDefinition.PROPAGATION_REQUIRES_NEW,
          TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
          TransactionDefinition.PROPAGATION_NEVER);

  private final Object bean;
  private final Method method;
  private final boolean takesBatches;
  private final boolean leavesTransaction;

  /** The readers of the arguments, or of their elements if the method takes batches. */
  private final List<Function<Message, @Nullable Object>> readers;

  private final RolledBackCalls rolledBack;

  /** Throws a {@link SetupException} if the method has an unsupported signature. */
  HandlerMethod(Object bean, Method declared, boolean takesBatches, Arguments arguments) {

    Class<?> beanClass = AopProxyUtils.ultimateTargetClass(bean);
    this.bean = bean;
    this.method = AopUtils.selectInvocableMethod(declared, bean.getClass());
    this.takesBatches = takesBatches;
    this.rolledBack = new RolledBackCalls(ClassUtils.getQualifiedMethodName(declared, beanClass));
    List<Type> parameters =
        Stream.of(declared.getGenericParameterTypes())
            .map(type -> GenericTypeResolver.resolveType(type, beanClass))
            .map(this::elementType)
            .toList();

    if (declared.getReturnType() != void.class
        || parameters.stream().filter(type -> !type.equals(Message.class)).count() > 1) {
      throw new SetupException(
          "The signature of " + this + " is not supported.",
          "Return void, and take at most one payload besides " + Message.class.getName() + ".");
    }
    this.leavesTransaction = leavesTransaction(declared, beanClass);
    this.readers = parameters.stream().map(arguments::readerOf).toList();
    ReflectionUtils.makeAccessible(method);
  }

  private Type elementType(Type parameter) {
    Type element =
        parameter instanceof ParameterizedType list && list.getRawType().equals(List.class)
            ? list.getActualTypeArguments()[0]
            : null;
    if (takesBatches ? element == null : Message.class.equals(element)) {
      throw new SetupException(
          "The parameter " + parameter.getTypeName() + " of " + this + " is not supported.",
          takesBatches
              ? "With batch = true, take a List of payloads, a List<Message>, or both."
              : "Add batch = true to its @LaneHandler.");
    }
    return takesBatches ? requireNonNull(element) : parameter;
  }

  boolean takesBatches() {
    return takesBatches;
  }

  /** Throws a {@link SetupException} if the method would run outside the message's transaction. */
  void requireTransaction() {
    if (leavesTransaction) {
      throw new SetupException(
          this
              + " would run outside the message's transaction, so its work could be repeated or lost.",
          "Remove @Async, and use the default propagation of @Transactional. Or set @LaneListener(transactional = false).");
    }
  }

  private static boolean leavesTransaction(Method method, Class<?> beanClass) {
    TransactionAttribute attribute =
        new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, beanClass);
    return (attribute != null && SEPARATE_PROPAGATIONS.contains(attribute.getPropagationBehavior()))
        || AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class);
  }

  Method method() {
    return method;
  }

  /** Calls the method with one message, or with several if it takes batches. */
  void invoke(List<Message> messages) throws Exception {
    Object[] arguments =
        readers.stream()
            .map(reader ->
                takesBatches
                    ? messages.stream().map(reader).toList()
                    : reader.apply(messages.getFirst()))
            .toArray();
    rolledBack.warnIfRepeated(messages);
    call(arguments);
    SpringTransaction.current()
        .ifPresent(transaction -> transaction.afterRollback(() -> rolledBack.add(messages)));
  }

  private void call(Object[] arguments) throws Exception {
    try {
      method.invoke(bean, arguments);
    } catch (InvocationTargetException thrown) {
      Throwable failure = thrown.getTargetException();
      for (Object argument : arguments) {
        if (!(argument instanceof Message)
            && PayloadValidation.rejects(failure, method, argument)) {
          throw new RejectedMessageException(
              "the payload is not valid: " + failure.getMessage(), failure);
        }
      }
      ReflectionUtils.rethrowException(failure);
    }
  }

  @Override
  public String toString() {
    return ClassUtils.getQualifiedMethodName(method);
  }
}
