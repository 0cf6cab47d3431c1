package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import apache.rocketmq.v2.Encoding;
import apache.rocketmq.v2.Message;
import apache.rocketmq.v2.MessageType;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.SendMessageRequest;
import apache.rocketmq.v2.SystemProperties;
import com.github.luben.zstd.Zstd;
import dev.lanekeeper.common.broker.ClientCalls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.zip.GZIPOutputStream;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.shaded.com.google.protobuf.ByteString;
import org.apache.rocketmq.shaded.com.google.protobuf.util.Timestamps;

/**
 * Sends plain messages without sequence numbers. Unlike the client's API, it can choose the message
 * id and compress the body. Not thread-safe.
 */
public final class WireSender implements AutoCloseable {
  public static final String TYPE = "test.v1";

  private final Producer producer;
  private final String topic;

  public WireSender(TestBroker broker, String topic) throws ClientException {
    this.topic = topic;
    this.producer =
        ClientServiceProvider.loadService()
            .newProducerBuilder()
            .setClientConfiguration(configuration(broker))
            .setTopics(topic)
            .build();
  }

  public static ClientConfiguration configuration(TestBroker broker) {
    return ClientConfiguration.newBuilder()
        .setEndpoints(broker.endpoints())
        .enableSsl(false)
        .setRequestTimeout(Duration.ofSeconds(20))
        .build();
  }

  /** Sends a message whose id and body are {@code text}. */
  public void send(String group, String text) throws Exception {
    send(group, text, Encoding.IDENTITY, text.getBytes(UTF_8));
  }

  private void send(String group, String id, Encoding encoding, byte[] body) throws Exception {
    Message.Builder message =
        Message.newBuilder()
            .setTopic(Resource.newBuilder().setName(topic))
            .setBody(ByteString.copyFrom(body))
            .setSystemProperties(
                SystemProperties.newBuilder()
                    .setMessageId(id)
                    .setMessageGroup(group)
                    .setMessageType(MessageType.FIFO)
                    .setTag(TYPE)
                    .setBornTimestamp(Timestamps.fromMillis(System.currentTimeMillis()))
                    .setBodyEncoding(encoding));
    SendMessageRequest request = SendMessageRequest.newBuilder().addMessages(message).build();
    ClientImpl client = (ClientImpl) producer;
    Duration timeout = client.getClientConfiguration().getRequestTimeout();
    ClientCalls.resultOf(
            client
                .getClientManager()
                .sendMessage(client.getEndpoints(), request, timeout)
                .get()
                .getStatus())
        .get();
  }

  /** Sends the same with a ZSTD body. The protocol calls every compression GZIP. */
  public void sendCompressed(String group, String text) throws Exception {
    send(group, text, Encoding.GZIP, Zstd.compress(text.getBytes(UTF_8)));
  }

  /** Sends a message with a GZIP body of the given size, which starts with its id. */
  public void sendLarge(String group, String id, int bytes) throws Exception {
    sendRepeated(group, id, id, " ", bytes - id.length());
  }

  /** Sends a message with a GZIP body, in which a text follows the start many times. */
  public void sendRepeated(String group, String id, String start, String text, int times)
      throws Exception {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(start.getBytes(UTF_8));
      for (int left = times; left > 0; left -= 65_536) {
        gzip.write(text.repeat(Math.min(left, 65_536)).getBytes(UTF_8));
      }
    }
    send(group, id, Encoding.GZIP, compressed.toByteArray());
  }

  @Override
  public void close() throws IOException {
    producer.close();
  }
}
