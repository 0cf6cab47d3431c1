package dev.lanekeeper.benchmark.throughput;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Sends plain messages of about 200 bytes, with a random key and no sequence number. The classic
 * client sends them in batches, which is fast. Thread-safe, except for {@link #sendOrders}.
 */
public final class Backlog implements AutoCloseable {

  static final int NUMBER_LENGTH = 10;
  static final int MESSAGES_PER_ORDER = 4;
  private static final int BATCH_SIZE = 50;
  private static final int BATCHES_PER_DUPLICATE = 20;
  private static final String PADDING = "x".repeat(200);

  private final DefaultMQProducer producer = new DefaultMQProducer("benchmark");
  private final Random random = new Random(1);
  private int number;

  public Backlog(String nameServer) throws MQClientException {
    producer.setNamesrvAddr(nameServer);
    producer.setSendMsgTimeout(30_000);
    producer.setRetryTimesWhenSendFailed(0);
    producer.start();
  }

  List<MessageQueue> queues(String topic) throws MQClientException {
    return producer.fetchPublishMessageQueues(topic);
  }

  void send(List<Message> batch, MessageQueue queue) throws Exception {
    producer.send(batch, queue);
  }

  /**
   * Sends new groups of four messages to each queue, and now and then a duplicate.
   *
   * @return the number of different messages
   */
  int sendOrders(String topic) throws Exception {
    int first = number;
    for (MessageQueue queue : producer.fetchPublishMessageQueues(topic)) {
      List<Message> batch = new ArrayList<>();
      while (batch.size() < BATCH_SIZE) {
        String order = Long.toHexString(random.nextLong());
        Stream.generate(() -> message(topic, "group-" + order, number++, random))
            .limit(MESSAGES_PER_ORDER)
            .forEach(batch::add);
      }
      if (random.nextInt(BATCHES_PER_DUPLICATE) == 0) {
        batch.add(batch.getFirst());
      }
      producer.send(batch, queue);
    }
    return number - first;
  }

  static Message message(String topic, String group, int number, Random random) {
    String key = new UUID(random.nextLong(), random.nextLong()).toString();
    String digits = Long.toString(10_000_000_000L + number).substring(1);
    Message message = new Message(topic, "plain", key, (digits + PADDING).getBytes(US_ASCII));
    MessageAccessor.putProperty(message, MessageConst.PROPERTY_SHARDING_KEY, group);
    return message;
  }

  @Override
  public void close() {
    producer.shutdown();
  }
}
