package dev.lanekeeper.pull;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.receive.PullDispatcher;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies what a concurrent listener has left in its consumer group's retry topic. The broker adds
 * such messages for hours after that listener has stopped. All topics of the group share the retry
 * topic and its offset, so each reader stops at a message of another topic. One thread at a time
 * calls {@link #read}.
 */
final class RetryReader {
  private static final Logger log = LoggerFactory.getLogger(RetryReader.class);

  private static final int PAGE_SIZE = 32;

  private final GroupClient client;
  private final PullClient.Settings settings;
  private final PullDispatcher dispatcher;
  private final String topic;
  private final Set<String> reportedTopics = new HashSet<>();
  private volatile boolean hasBacklog;

  RetryReader(GroupClient client, PullClient.Settings settings, PullDispatcher dispatcher) {
    this.client = client;
    this.settings = settings;
    this.dispatcher = dispatcher;
    this.topic = settings.receiving().topic();
  }

  /** Returns the time until the next {@link #read}. */
  Duration interval() {
    return hasBacklog ? Duration.ofMillis(100) : Duration.ofSeconds(5);
  }

  /**
   * @param isOwner whether this worker is the one that reads for the topic
   */
  void read(BooleanSupplier isOwner) throws InterruptedException {
    hasBacklog = false;
    for (MessageQueue queue : client.retryQueues()) {
      try {
        if (isOwner.getAsBoolean()) {
          readPage(new BrokerQueue(client, queue), isOwner);
        }
      } catch (IOException unavailable) {
        log.debug("cannot read {}", queue, unavailable);
      }
    }
  }

  private void readPage(BrokerQueue queue, BooleanSupplier isOwner)
      throws IOException, InterruptedException {
    long offset = queue.storedOffset();
    PullResult page = queue.readUnfiltered(offset, PAGE_SIZE);
    if (offset < page.getMinOffset()) {
      page = queue.readUnfiltered(page.getMinOffset(), PAGE_SIZE);
    }
    if (page.getMaxOffset() > 0) {
      dispatcher.sawConcurrentListener();
    }
    List<MessageExt> found = page.getMsgFoundList();
    if (found.isEmpty() || !isSubscribed(found.getFirst())) {
      return;
    }
    hasBacklog = true;
    List<RawMessage> own =
        PulledMessages.leading(
                topic,
                found.stream().takeWhile(message -> isOf(topic, message)).toList(),
                settings.maxBytes(),
                settings.receiving().maxBodyBytes())
            .stream()
            // A retry has lost its place in its queue, so nothing can have overtaken it.
            .map(message -> message.withQueueOffset(Optional.empty()).fromQueue(null))
            .toList();
    int durable = own.isEmpty() ? 0 : dispatcher.dispatchRetries(own, isOwner);
    if (durable > 0) {
      queue.storeOffset(found.get(durable - 1).getQueueOffset() + 1);
      log.info(
          "consumer group {} has taken {} from the old listener's retry topic",
          client.group(),
          CountText.of(durable, "message"));
    }
  }

  private boolean isSubscribed(MessageExt message) {
    boolean isSubscribed =
        settings.subscriptions().keySet().stream().anyMatch(name -> isOf(name, message));
    if (!isSubscribed && reportedTopics.add(originOf(message))) {
      log.warn(
          "the retry topic of consumer group {} is blocked by a message of topic {}; add a listener for that topic",
          client.group(),
          originOf(message));
    }
    return isSubscribed;
  }

  private boolean isOf(String name, MessageExt message) {
    return originOf(message).equals(name)
        || originOf(message).equals(settings.nameServers().qualify(name));
  }

  private static String originOf(MessageExt message) {
    return String.valueOf(message.getProperty(MessageConst.PROPERTY_RETRY_TOPIC));
  }
}
