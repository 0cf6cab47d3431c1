package dev.lanekeeper.benchmark.environment;

import dev.lanekeeper.benchmark.consumer.CommitLog;
import dev.lanekeeper.benchmark.consumer.PlainEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.message.Message;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.SendReceipt;

/**
 * Sends events, preserving their order within each message group. A message that the broker does
 * not accept ends the run. Not thread-safe.
 */
public final class Sender implements AutoCloseable {
  private static final int IN_FLIGHT = 64;

  private final ClientServiceProvider client = ClientServiceProvider.loadService();
  private final Producer producer;

  Sender(String endpoints) throws ClientException {
    this.producer =
        client
            .newProducerBuilder()
            .setClientConfiguration(
                ClientConfiguration.newBuilder()
                    .setEndpoints(endpoints)
                    .enableSsl(false)
                    // A broker that has just started can be slow to respond.
                    .setRequestTimeout(Duration.ofSeconds(30))
                    .build())
            .build();
  }

  /** Sends messages as fast as the broker takes them. */
  public void burst(String topic, Supplier<PlainEvent> events, int messages)
      throws InterruptedException {
    Semaphore permits = new Semaphore(IN_FLIGHT);
    Map<String, CompletableFuture<SendReceipt>> lastOfGroup = new ConcurrentHashMap<>();
    for (int i = 0; i < messages; i++) {
      permits.acquire();
      PlainEvent event = events.get();
      CompletableFuture<SendReceipt> before = lastOfGroup.get(event.messageGroup());
      CompletableFuture<SendReceipt> sent =
          before == null
              ? producer.sendAsync(message(topic, event))
              : before.thenCompose(_ -> producer.sendAsync(message(topic, event)));
      lastOfGroup.put(event.messageGroup(), sent);
      var _ =
          sent.whenComplete((_, failure) -> {
            if (failure == null) {
              // A failed send stays in lastOfGroup, so that waiting for the remaining sends
              // throws
              // its exception.
              lastOfGroup.remove(event.messageGroup(), sent);
            }
            permits.release();
          });
    }
    lastOfGroup.values().forEach(CompletableFuture::join);
  }

  /** Sends messages at a steady rate, one after the other. */
  public void steady(String topic, Supplier<PlainEvent> events, int messages, int perSecond)
      throws ClientException, InterruptedException {
    long due = System.nanoTime();
    for (int i = 0; i < messages; i++) {
      TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
      producer.send(message(topic, events.get()));
      due += TimeUnit.SECONDS.toNanos(1) / perSecond;
    }
  }

  private Message message(String topic, PlainEvent event) {
    MessageBuilder builder =
        client
            .newMessageBuilder()
            .setTopic(topic)
            .setMessageGroup(event.messageGroup())
            .setTag(event.tag())
            .setBody(event.body())
            .addProperty(CommitLog.SENT, Long.toString(CommitLog.nowMicros()));
    event.properties().forEach(builder::addProperty);
    return builder.build();
  }

  @Override
  public void close() throws IOException {
    producer.close();
  }
}
