package dev.lanekeeper.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Message;
import java.lang.reflect.Type;
import java.util.function.Function;
import org.apache.rocketmq.spring.support.RocketMQMessageConverter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.messaging.converter.MessageConverter;
import org.springframework.messaging.converter.SmartMessageConverter;
import org.springframework.messaging.support.GenericMessage;

/**
 * Creates the argument of {@code onMessage} with the converter of rocketmq-spring, so that it is
 * the same as before. An unreadable body is retried, as it was. Is loaded only if rocketmq-spring
 * is on the class path. Thread-safe.
 */
final class RocketMqArguments implements Arguments {

  private final MessageConverter converter;
  private final MethodParameter parameter;

  RocketMqArguments(ApplicationContext context, MethodParameter parameter) {
    this.converter =
        context
            .getBeanProvider(RocketMQMessageConverter.class)
            .getIfUnique(RocketMQMessageConverter::new)
            .getMessageConverter();
    this.parameter = parameter;
  }

  @Override
  public Function<Message, @Nullable Object> readerOf(Type type) {
    Class<?> target = ResolvableType.forType(type).toClass();
    if (target.getName().matches(ClassicMessages.TYPE_PATTERN)) {
      return ClassicMessages::of;
    }
    if (target == byte[].class) {
      return message -> body(message).clone();
    }
    return message -> convert(new String(body(message), UTF_8), target);
  }

  private static byte[] body(Message message) {
    return message.original().orElseThrow().body();
  }

  private @Nullable Object convert(String body, Class<?> target) {
    if (target == String.class || target == Object.class) {
      return body;
    }
    GenericMessage<String> message = new GenericMessage<>(body);
    return converter instanceof SmartMessageConverter smart
        ? smart.fromMessage(message, target, parameter)
        : converter.fromMessage(message, target);
  }
}
