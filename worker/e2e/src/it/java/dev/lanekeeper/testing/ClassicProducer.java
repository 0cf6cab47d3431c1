package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.List;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.compression.Compressor;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** Sends with RocketMQ's classic client, as most existing producers do. Not thread-safe. */
public final class ClassicProducer implements AutoCloseable {

  private final DefaultMQProducer producer = new DefaultMQProducer("tests");
  private final String topic;

  public ClassicProducer(String nameServer, String topic) throws MQClientException {
    this.topic = topic;
    producer.setNamesrvAddr(nameServer);
    producer.setSendMsgTimeout(30_000);
    producer.setMqClientApiTimeout(30_000);
    producer.start();
  }

  /** Sends to the first queue. The client compresses bodies of more than 4 kB. */
  public SendResult send(String tag, String keys, String body) throws Exception {
    return send(new Message(topic, tag, keys, body.getBytes(UTF_8)), 0);
  }

  /** Sends to the queue that a number selects, as {@code syncSendOrderly} does. */
  public SendResult send(Message message, int hash) throws Exception {
    return producer.send(message, (queues, _, _) -> queues.get(hash % queues.size()), null);
  }

  /**
   * Asks the broker to retry a message in a second, as a concurrent listener does after a failure.
   */
  @SuppressWarnings("deprecation") // The client has no other access to this request.
  public void sendBack(MessageExt message, String consumerGroup) throws Exception {
    InetSocketAddress broker = (InetSocketAddress) message.getStoreHost();
    producer
        .getDefaultMQProducerImpl()
        .getMqClientFactory()
        .getMQClientAPIImpl()
        .consumerSendMessageBack(
            broker.getHostString() + ":" + broker.getPort(),
            message.getBrokerName(),
            message,
            consumerGroup,
            1,
            30_000,
            16);
  }

  /** Sends many messages to one queue with one request. */
  public void sendAll(List<Message> messages, int queue) throws Exception {
    producer.send(messages, producer.fetchPublishMessageQueues(topic).get(queue));
  }

  /** Sends as rocketmq-spring's {@code syncSendOrderly} does. */
  public void sendOrderly(String hashKey, String body) throws Exception {
    producer.send(
        new Message(topic, body.getBytes(UTF_8)), new SelectMessageQueueByHash(), hashKey);
  }

  /** Sends a body that is marked as compressed, but cannot be decompressed. */
  public void sendDamaged(String key) throws Exception {
    Compressor damaging =
        new Compressor() {
          @Override
          public byte[] compress(byte[] body, int level) {
            return new byte[] {0x78, 1, 2, 3};
          }

          @Override
          public byte[] decompress(byte[] body) {
            throw new UnsupportedOperationException();
          }
        };
    Field compressor = DefaultMQProducer.class.getDeclaredField("compressor");
    compressor.setAccessible(true);
    Object intact = compressor.get(producer);
    compressor.set(producer, damaging);
    send("plain", key, " ".repeat(5000));
    compressor.set(producer, intact);
  }

  @Override
  public void close() {
    producer.shutdown();
  }
}
