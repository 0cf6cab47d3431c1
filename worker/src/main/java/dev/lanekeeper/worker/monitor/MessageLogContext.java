package dev.lanekeeper.worker.monitor;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.BatchInterceptor;
import dev.lanekeeper.engine.MessageInterceptor.Invocation;
import java.util.List;
import java.util.Map;
import org.slf4j.MDC;

/**
 * Adds the current message to the lines that a handler logs, with the fields of the worker's own
 * lines. The handler's own MDC fields last longer, until their {@link
 * dev.lanekeeper.core.process.LogScope} ends. Stateless.
 */
public final class MessageLogContext implements BatchInterceptor {
  /** Starts a second key for each field, which stays if the handler uses the plain name. */
  static final String OWN_PREFIX = "lanekeeper.";

  @Override
  public void intercept(Message message, Invocation next) throws Exception {
    Map<String, String> fields =
        Map.of(
            "topic",
            message.topic(),
            "message_group",
            message.messageGroup(),
            "event_id",
            message.dedupKey().id(),
            "message_id",
            message.messageId());
    fields.forEach(MDC::put);
    fields.forEach((name, value) -> MDC.put(OWN_PREFIX + name, value));
    try {
      next.proceed();
    } finally {
      fields.keySet().forEach(MDC::remove);
      fields.keySet().forEach(name -> MDC.remove(OWN_PREFIX + name));
    }
  }

  /** Adds nothing for several messages, because a line could be about any of them. */
  @Override
  public void interceptBatch(List<Message> messages, Invocation next) throws Exception {
    if (messages.size() == 1) {
      intercept(messages.get(0), next);
    } else {
      next.proceed();
    }
  }
}
