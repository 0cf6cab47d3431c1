package dev.lanekeeper.benchmark.consumer;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.benchmark.environment.LedgerDatabase;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageExt;
import org.jdbi.v3.core.Jdbi;

/**
 * Runs the handler in one transaction per message, without an inbox or a check of the order.
 * Thread-safe.
 */
final class HandWrittenTransaction implements OrderedListener.Handler {
  private final MessageHandler handler;
  private final Jdbi jdbi;

  HandWrittenTransaction(ConsumerSettings settings, MessageHandler handler) {
    this.handler = handler;
    this.jdbi =
        Jdbi.create(
            LedgerDatabase.open(settings.databaseUrl(), settings.concurrency()).dataSource());
  }

  @Override
  public void handle(MessageExt view) throws Exception {
    Message message = message(view);
    jdbi.useTransaction(handle -> handler.handle(message, handle));
  }

  private static Message message(MessageExt view) {
    Map<String, String> properties = view.getProperties();

    DedupKey key =
        new DedupKey(
            properties.getOrDefault(MessageAttributes.SOURCE, ""),
            properties.getOrDefault(MessageAttributes.ID, ""));
    MessageBuilder builder =
        new MessageBuilder(
            OrderedListener.groupOf(view),
            key,
            properties.getOrDefault(MessageAttributes.TYPE, ""));
    properties.forEach(builder::property);
    return builder
        .consumerGroup(view.getTopic())
        .topic(view.getTopic())
        .body(MessageAttributes.JSON, view.getBody())
        .build();
  }
}
