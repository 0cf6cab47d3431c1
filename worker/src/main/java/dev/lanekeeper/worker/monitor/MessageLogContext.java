package dev.lanekeeper.worker.monitor;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.BatchInterceptor;
import dev.lanekeeper.engine.MessageInterceptor.Invocation;
import java.util.List;
import java.util.function.Function;
import org.slf4j.MDC;

/**
 * Adds the current message to the lines that a handler logs, with the fields of the worker's own
 * lines. The handler's own MDC fields last longer, until their {@link
 * dev.lanekeeper.core.process.LogScope} ends. Stateless.
 */
public final class MessageLogContext implements BatchInterceptor {
  /** Starts a second key for each field, which stays if the handler uses the plain name. */
  static final String OWN_PREFIX = "lanekeeper.";

  private static final List<Field> FIELDS =
      List.of(
          new Field("topic", Message::topic),
          new Field("message_group", Message::messageGroup),
          new Field("event_id", message -> message.dedupKey().id()),
          new Field("message_id", Message::messageId));

  private record Field(String key, String ownKey, Function<Message, String> value) {
    Field(String key, Function<Message, String> value) {
      this(key, OWN_PREFIX + key, value);
    }
  }

  @Override
  public void intercept(Message message, Invocation next) throws Exception {
    for (Field field : FIELDS) {
      String value = field.value.apply(message);
      MDC.put(field.key, value);
      MDC.put(field.ownKey, value);
    }
    try {
      next.proceed();
    } finally {
      for (Field field : FIELDS) {
        MDC.remove(field.key);
        MDC.remove(field.ownKey);
      }
    }
  }

  /** Adds nothing for several messages, because a line could be about any of them. */
  @Override
  public void interceptBatch(List<Message> messages, Invocation next) throws Exception {
    if (messages.size() == 1) {
      intercept(messages.getFirst(), next);
    } else {
      next.proceed();
    }
  }
}
