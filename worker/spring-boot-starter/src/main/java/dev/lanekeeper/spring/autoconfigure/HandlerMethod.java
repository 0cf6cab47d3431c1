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
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A {@link LaneHandler} method, which is called through the Spring proxy of its bean. Immutable.
 */
final class HandlerMethod {
  private final Object bean;
  private final Method method;

  /** The same method as the proxy has it. */
  private final Method invocable;

  private final boolean takesBatches;

  /** The readers of the arguments, or of their elements if the method takes batches. */
  private final List<Function<Message, @Nullable Object>> readers;

  private final RolledBackCalls rolledBack;

  /** Throws a {@link SetupException} if the method has an unsupported signature. */
  HandlerMethod(Object bean, Method declared, boolean takesBatches, Arguments arguments) {

    Class<?> beanClass = AopProxyUtils.ultimateTargetClass(bean);
    this.bean = bean;
    this.method = declared;
    this.invocable =
        AopUtils.isJdkDynamicProxy(bean)
            ? interfaceMethod(beanClass)
            : AopUtils.selectInvocableMethod(declared, bean.getClass());
    this.takesBatches = takesBatches;
    this.rolledBack = new RolledBackCalls(ClassUtils.getQualifiedMethodName(declared, beanClass));
    List<Type> parameters =
        Stream.of(declared.getGenericParameterTypes())
            .map(type -> GenericTypeResolver.resolveType(type, beanClass))
            .map(this::elementType)
            .toList();

    if (declared.getReturnType() != void.class) {
      throw new SetupException(
          this + " returns a " + declared.getReturnType().getSimpleName() + ".",
          "Return void, and wait for asynchronous work: a message counts as applied when the method returns.");
    }
    if (parameters.stream().filter(type -> !type.equals(Message.class)).count() > 1) {
      throw new SetupException(
          "The signature of " + this + " is not supported.",
          "Take at most one payload besides " + Message.class.getName() + ".");
    }
    this.readers = parameters.stream().map(arguments::readerOf).toList();
    ReflectionUtils.makeAccessible(invocable);
  }

  /** Spring's own search compares parameter types, which differ in a generic interface. */
  private Method interfaceMethod(Class<?> beanClass) {
    return Stream.of(bean.getClass().getInterfaces())
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(candidate -> AopUtils.getMostSpecificMethod(candidate, beanClass).equals(method))
        .findFirst()
        .orElseThrow(() ->
            new SetupException(
                this + " is in no interface, so the JDK proxy of its bean cannot call it.",
                "Declare it in an interface, or set spring.aop.proxy-target-class=true."));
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
      invocable.invoke(bean, arguments);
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
