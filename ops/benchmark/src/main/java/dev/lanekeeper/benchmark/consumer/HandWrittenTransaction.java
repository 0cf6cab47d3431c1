package dev.lanekeeper.benchmark.consumer;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.benchmark.environment.LedgerDatabase;
import java.util.Map;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.common.message.MessageExt;
import org.jdbi.v3.core.Jdbi;

/**
 * Runs the handler in one transaction per message, without an inbox or a check of the order.
 * Thread-safe.
 */
final class HandWrittenTransaction {
  private final MessageHandler handler;
  private final Jdbi jdbi;

  HandWrittenTransaction(ConsumerSettings settings, MessageHandler handler) {
    this.handler = handler;
    this.jdbi =
        Jdbi.create(
            LedgerDatabase.open(settings.databaseUrl(), settings.concurrency()).dataSource());
  }

  void handle(MessageExt view) throws Exception {
    apply(
        message(
            view.getTopic(), OrderedListener.groupOf(view), view.getProperties(), view.getBody()));
  }

  void handle(MessageView view) throws Exception {
    byte[] body = new byte[view.getBody().remaining()];
    view.getBody().get(body);
    apply(
        message(view.getTopic(), view.getMessageGroup().orElseThrow(), view.getProperties(), body));
  }

  private void apply(Message message) throws Exception {
    jdbi.useTransaction(handle -> handler.handle(message, handle));
  }

  private static Message message(
      String topic, String group, Map<String, String> properties, byte[] body) {

    DedupKey key =
        new DedupKey(
            properties.getOrDefault(MessageAttributes.SOURCE, ""),
            properties.getOrDefault(MessageAttributes.ID, ""));
    MessageBuilder builder =
        new MessageBuilder(group, key, properties.getOrDefault(MessageAttributes.TYPE, ""));
    properties.forEach(builder::property);
    return builder.consumerGroup(topic).topic(topic).body(MessageAttributes.JSON, body).build();
  }
}
