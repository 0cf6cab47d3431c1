package dev.lanekeeper.common.send;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.tracing.MessageSpans;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.SendReceipt;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.impl.ClientServiceProviderImpl;
import org.apache.rocketmq.client.java.impl.producer.OrderedProducer;
import org.apache.rocketmq.client.java.impl.producer.PublishingSettings;
import org.apache.rocketmq.client.java.impl.producer.SendReceiptImpl;

/** Sends to a FIFO topic, in the message group of each message. Not thread-safe. */
public final class RocketMqSender implements MessageSender {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final ClientServiceProvider client;
  private final Producer producer;
  private final String topic;
  private final SendTracer tracer;

  /** Creates a sender on a started producer. */
  public RocketMqSender(
      ClientServiceProvider client, Producer producer, String topic, MessageSpans spans) {
    this.client = client;
    this.producer = producer;
    this.topic = topic;
    this.tracer = new SendTracer(spans, topic);
  }

  /**
   * Connects to the proxy.
   *
   * @throws dev.lanekeeper.common.ProgramException if the client cannot start
   */
  public static RocketMqSender start(
      ClientConfiguration configuration, ClientStart start, MessageSpans spans) {
    // Not loadService(): a relay inherits the context class loader of whichever thread wakes it.
    ClientServiceProvider client = new ClientServiceProviderImpl();
    Producer producer = start.start(() -> OrderedProducer.start(configuration, start.topic()));
    return new RocketMqSender(client, producer, start.topic(), spans);
  }

  /** Returns the maximum body size that the server announced on connection. */
  @Override
  public int maxBodyBytes() {
    return producer instanceof ClientImpl implementation
            && implementation.getSettings() instanceof PublishingSettings settings
        ? settings.getMaxBodySizeBytes()
        : MessageLimits.MAX_BODY_BYTES;
  }

  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    return tracer.trace(message, this::sendAsync);
  }

  private CompletableFuture<Receipt.Stored> sendAsync(EventMessage message) {
    MessageBuilder builder =
        client
            .newMessageBuilder()
            .setTopic(topic)
            .setMessageGroup(message.messageGroup())
            .setKeys(message.key())
            .setBody(message.body());
    if (!message.tag().isEmpty()) {
      builder.setTag(message.tag());
    }
    message.withPrefixedExtensions().properties().forEach(builder::addProperty);
    return producer.sendAsync(builder.build()).thenApply(RocketMqSender::stored);
  }

  /**
   * Returns the id, queue and offset under which the broker stored a message. Only {@link
   * SendReceiptImpl} exposes the queue and offset.
   */
  private static Receipt.Stored stored(SendReceipt receipt) {
    String messageId = receipt.getMessageId().toString();
    return receipt instanceof SendReceiptImpl implementation
        ? new Receipt.Stored(
            messageId, implementation.getMessageQueue().getQueueId(), implementation.getOffset())
        : new Receipt.Stored(messageId, -1, -1);
  }

  @Override
  public void close() {
    BoundedClose.close(producer, CLOSE_TIMEOUT);
  }
}
