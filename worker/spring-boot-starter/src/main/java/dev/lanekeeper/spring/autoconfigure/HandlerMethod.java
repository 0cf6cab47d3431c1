package dev.lanekeeper.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.PayloadConverter;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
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

  private static final Set<Type> UNCONVERTED = Set.of(Message.class, byte[].class, String.class);

  private final Object bean;
  private final Method method;
  private final boolean takesBatches;

  /** The types of the parameters, or of their elements if the method takes batches. */
  private final List<Type> parameters;

  private final PayloadConverter converter;

  /**
   * Throws a {@link SetupException} if the method has an unsupported signature or would run outside
   * the message's transaction.
   */
  HandlerMethod(Object bean, Method declared, boolean takesBatches, PayloadConverter converter) {
    Class<?> beanClass = AopProxyUtils.ultimateTargetClass(bean);
    this.bean = bean;
    this.method = AopUtils.selectInvocableMethod(declared, bean.getClass());
    this.takesBatches = takesBatches;
    this.parameters =
        Stream.of(declared.getGenericParameterTypes())
            .map(type -> GenericTypeResolver.resolveType(type, beanClass))
            .map(this::elementType)
            .toList();
    this.converter = converter;
    if (declared.getReturnType() != void.class
        || parameters.stream().filter(type -> !type.equals(Message.class)).count() > 1) {
      throw new SetupException(
          "The signature of " + this + " is not supported.",
          "Return void, and take at most one payload besides " + Message.class.getName() + ".");
    }
    if (leavesTransaction(declared, beanClass)) {
      throw new SetupException(
          this
              + " would run outside the message's transaction, so its work could be repeated or lost.",
          "Remove @Async, and use the default propagation of @Transactional.");
    }
    if (converter instanceof JacksonConverter jackson) {
      // Choose the mappers now, so that the choice and its problems appear at the start.
      parameters.stream().filter(type -> !UNCONVERTED.contains(type)).forEach(jackson::formatOf);
    }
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

  private static boolean leavesTransaction(Method method, Class<?> beanClass) {
    TransactionAttribute attribute =
        new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, beanClass);
    return (attribute != null && SEPARATE_PROPAGATIONS.contains(attribute.getPropagationBehavior()))
        || AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class);
  }

  /** Calls a batch method once, and any other method for each message. */
  void invoke(List<Message> messages) throws Exception {
    if (takesBatches) {
      call(type -> messages.stream().map(message -> argument(type, message)).toList());
    } else {
      for (Message message : messages) {
        call(type -> argument(type, message));
      }
    }
  }

  private void call(Function<Type, Object> argumentOf) throws Exception {
    Object[] arguments = parameters.stream().map(argumentOf).toArray();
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

  private Object argument(Type type, Message message) {
    if (type.equals(Message.class)) {
      return message;
    }
    if (type.equals(byte[].class)) {
      return message.body().clone();
    }
    if (type.equals(String.class)) {
      return new String(message.body(), UTF_8);
    }
    try {
      return requireNonNull(converter.read(message.body(), type), "its value is null");
    } catch (IOException | RuntimeException failure) {
      throw new RejectedMessageException(
          "the body is not a valid " + type.getTypeName() + ": " + failure.getMessage(), failure);
    }
  }

  @Override
  public String toString() {
    return ClassUtils.getQualifiedMethodName(method);
  }
}
