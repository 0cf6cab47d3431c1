package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.message.Message;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;

/**
 * Sends messages in any order. Like a producer that is unsure of the outcome, it retries each until
 * the broker accepts it. Not thread-safe.
 */
public final class Sender implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ClientServiceProvider client = ClientServiceProvider.loadService();
  private final Producer producer;
  private final String topic;

  public Sender(String endpoints, String topic) throws ClientException {
    this.topic = topic;
    this.producer =
        client
            .newProducerBuilder()
            .setClientConfiguration(
                ClientConfiguration.newBuilder()
                    .setEndpoints(endpoints)
                    .enableSsl(false)
                    // A send that times out can be stored twice, and some tests count offsets.
                    .setRequestTimeout(Duration.ofSeconds(20))
                    .build())
            .setTopics(topic)
            .setMaxAttempts(1)
            .build();
  }

  /** Sends one operation of an order, with the properties that the message contract requires. */
  public void send(String order, long sequence, String kind, String body, boolean last) {
    MessageBuilder builder =
        builder(order, Long.toString(sequence), "ledger.model.v1", body).setTag(kind);
    send((last ? builder.addProperty("lastinsequence", "true") : builder).build());
  }

  /** Sends one event of any type. */
  public void send(String messageGroup, long sequence, String type, String body) {
    send(builder(messageGroup, Long.toString(sequence), type, body).build());
  }

  /** Sends a message without a sequence or other properties, for {@code --dedup-key key}. */
  public void sendPlain(String messageGroup, String key, String body) {
    sendPlain(messageGroup, key, "plain", body);
  }

  /** Sends a plain message with the given tag. */
  public void sendPlain(String messageGroup, String key, String tag, String body) {
    send(
        client
            .newMessageBuilder()
            .setTopic(topic)
            .setMessageGroup(messageGroup)
            .setKeys(key)
            .setTag(tag)
            .setBody(body.getBytes(UTF_8))
            .build());
  }

  /** Sends an event with a sequence number and a key, for {@code --dedup-key key}. */
  public void sendSequenced(String messageGroup, String key, long sequence, String body) {
    send(
        builder(messageGroup, Long.toString(sequence), "sequenced", body)
            .setKeys(key)
            .addProperty("CE_contenttype", "text/plain")
            .build());
  }

  private void send(Message message) {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .until(() -> {
          producer.send(message);
          return true;
        });
  }

  private MessageBuilder builder(String order, String sequence, String type, String body) {
    return client
        .newMessageBuilder()
        .setTopic(topic)
        .setMessageGroup(order)
        .setBody(body.getBytes(UTF_8))
        .addProperty("CE_specversion", "1.0")
        .addProperty("CE_id", sequence)
        .addProperty("CE_source", "/ledger/orders/" + order)
        .addProperty("CE_type", type)
        .addProperty("CE_subject", order)
        .addProperty("CE_contenttype", "application/json")
        .addProperty("partitionkey", order)
        .addProperty("sequence", sequence);
  }

  /** Sends so much to another topic that all earlier messages of a broker can expire. */
  public static void fillOneFileOfTheLog(LocalTestBroker broker)
      throws ClientException, IOException {
    broker.createTopic("filler", 1);
    Random random = new Random(1);
    try (Sender sender = new Sender(broker.endpoints(), "filler")) {
      for (int i = 0; i < 10; i++) {
        byte[] noise = new byte[2 << 20];
        random.nextBytes(noise);
        sender.sendPlain("A", "filler", Base64.getEncoder().encodeToString(noise));
      }
    }
  }

  @Override
  public void close() throws IOException {
    producer.close();
  }
}
