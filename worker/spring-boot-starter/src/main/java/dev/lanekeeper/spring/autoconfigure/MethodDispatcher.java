package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.PayloadConverter;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.consumer.MessageListener;
import org.jdbi.v3.core.Handle;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Passes each message to the {@link LaneHandler} method for its type. Thread-safe. */
sealed class MethodDispatcher implements MessageHandler {
  /** Begins the error for an unknown type. Other instances search for it, so it must not change. */
  static final String UNKNOWN_TYPE = "no @LaneHandler method handles the type";

  private static final String OTHER_TYPES = "*";

  private final Map<String, HandlerMethod> methods;

  private MethodDispatcher(Map<String, HandlerMethod> methods) {
    this.methods = methods;
  }

  /**
   * Returns a dispatcher for the methods of a listener, or the listener if it is a handler itself.
   */
  static MessageHandler handlerOf(
      ListenerBean listener, PayloadConverter converter, ApplicationContext context) {
    Object bean = listener.bean();
    Environment environment = context.getEnvironment();
    Arguments arguments = Arguments.of(converter);
    Class<?> beanClass = listener.beanClass();
    MethodIntrospector.MetadataLookup<LaneHandler> lookup =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, LaneHandler.class);
    Map<String, HandlerMethod> methods = new TreeMap<>();
    MethodIntrospector.selectMethods(beanClass, lookup)
        .forEach((method, annotation) -> {
          HandlerMethod handler = new HandlerMethod(bean, method, annotation.batch(), arguments);
          for (String type :
              annotation.value().length == 0 ? List.of(OTHER_TYPES) : List.of(annotation.value())) {
            HandlerMethod other =
                methods.put(environment.resolveRequiredPlaceholders(type), handler);
            if (other != null) {
              throw new SetupException(
                  other + " and " + handler + " both handle the type '" + type + "'.",
                  "Give each type one @LaneHandler method.");
            }
          }
        });
    if (methods.isEmpty() && !(bean instanceof MessageHandler)) {
      onMessageOf(beanClass)
          .ifPresent(method -> {
            MethodParameter payload = new MethodParameter(method, 0).withContainingClass(beanClass);
            Arguments reader = listener.inheritedArguments(context, payload).orElse(arguments);
            methods.put(OTHER_TYPES, new HandlerMethod(bean, method, false, reader));
          });
    }
    if (methods.isEmpty() && bean instanceof MessageListener && !(bean instanceof MessageHandler)) {
      throw new SetupException(
          "The listener "
              + beanClass.getName()
              + " has no handler: Lanekeeper does not call consume(MessageView).",
          "Turn consume into a handler, as worker/docs/push-listener.md shows.");
    }
    if (methods.isEmpty() != (bean instanceof MessageHandler)) {
      throw new SetupException(
          "The listener "
              + beanClass.getName()
              + (methods.isEmpty() ? " has no handler." : " has two kinds of handler."),
          "Either annotate methods with @LaneHandler, or implement MessageHandler.");
    }
    if (bean instanceof MessageHandler handler) {
      return handler;
    }
    return methods.values().stream().anyMatch(HandlerMethod::takesBatches)
        ? new OfBatches(methods)
        : new MethodDispatcher(methods);
  }

  /** Returns the method of a listener of rocketmq-spring, which needs no annotation of its own. */
  private static Optional<Method> onMessageOf(Class<?> beanClass) {
    ClassLoader loader = beanClass.getClassLoader();
    return Optional.of("org.apache.rocketmq.spring.core.RocketMQListener")
        .filter(name -> ClassUtils.isPresent(name, loader))
        .map(name -> ClassUtils.resolveClassName(name, loader))
        .filter(type -> type.isAssignableFrom(beanClass))
        .map(type -> ClassUtils.getMethod(type, "onMessage", Object.class))
        .map(method -> AopUtils.getMostSpecificMethod(method, beanClass))
        .map(MethodDispatcher::requirePayload);
  }

  private static Method requirePayload(Method method) {
    String type = method.getParameterTypes()[0].getName();
    if (type.startsWith("org.apache.rocketmq.") && !type.matches(ClassicMessages.TYPE_PATTERN)) {
      throw new SetupException(
          ClassUtils.getQualifiedMethodName(method) + " takes a " + type + ".",
          "Take a MessageExt instead.");
    }
    return method;
  }

  Stream<Method> methods() {
    return methods.values().stream().map(HandlerMethod::method);
  }

  boolean knows(String type) {
    return methods.containsKey(type) || methods.containsKey(OTHER_TYPES);
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    dispatch(message);
    return Optional.empty();
  }

  void dispatch(Message message) throws Exception {
    methodFor(message).invoke(List.of(message));
  }

  final HandlerMethod methodFor(Message message) {
    HandlerMethod method = methods.getOrDefault(message.type(), methods.get(OTHER_TYPES));
    if (method == null) {
      throw new RejectedMessageException(
          UNKNOWN_TYPE
              + " '"
              + message.type()
              + "', only "
              + methods.keySet()
              + "; an instance with such a method redrives the group by itself. To skip the type, list it in lanekeeper.ignore-types");
    }
    return method;
  }

  /** The dispatcher of a listener that has a batch method. */
  private static final class OfBatches extends MethodDispatcher implements BatchHandler {

    OfBatches(Map<String, HandlerMethod> methods) {
      super(methods);
    }

    /**
     * Passes each run of messages with the same batch method in one call, which keeps the order.
     */
    @Override
    public void handleBatch(List<Message> messages, Handle handle) throws Exception {
      for (int start = 0, end = 0; start < messages.size(); start = end) {
        HandlerMethod method = methodFor(messages.get(start));
        end++;
        while (method.takesBatches()
            && end < messages.size()
            && methodFor(messages.get(end)).equals(method)) {
          end++;
        }
        if (start > 0) {
          SpringTransaction.current().ifPresent(SpringTransaction::beginCall);
        }
        method.invoke(messages.subList(start, end));
      }
    }
  }
}
