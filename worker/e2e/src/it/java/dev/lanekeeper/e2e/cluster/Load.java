package dev.lanekeeper.e2e.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;

/**
 * Sends plain messages with the keys {@code GROUP/1}, {@code GROUP/2} and so on. A group repeats a
 * message until the broker confirms it, and only then sends the next.
 */
final class Load implements AutoCloseable {
  private final ClientServiceProvider client = ClientServiceProvider.loadService();
  private final Map<String, Instant> sendTimes = new ConcurrentHashMap<>();
  private final Map<Group, Integer> confirmed = new ConcurrentHashMap<>();
  private final ScheduledExecutorService threads;
  private final Producer producer;
  private final String topic;

  record Group(String name, boolean hasSequences) {}

  Load(ClientConfiguration configuration, String topic, List<Group> groups, Duration interval) {
    this.topic = topic;
    this.producer =
        await()
            .atMost(StockCluster.TIMEOUT)
            .ignoreExceptions()
            .until(
                client
                        .newProducerBuilder()
                        .setClientConfiguration(configuration)
                        .setTopics(topic)
                        .setMaxAttempts(1)
                    ::build,
                Objects::nonNull);
    this.threads = Executors.newScheduledThreadPool(groups.size());
    long millis = interval.toMillis();
    for (Group group : groups) {
      confirmed.put(group, 0);
      var _ =
          threads.scheduleWithFixedDelay(
              () -> sendNext(group),
              millis * confirmed.size() / groups.size(),
              millis,
              TimeUnit.MILLISECONDS);
    }
  }

  private void sendNext(Group group) {
    int number = sent(group) + 1;
    String key = group.name() + "/" + number;
    MessageBuilder message =
        client
            .newMessageBuilder()
            .setTopic(topic)
            .setMessageGroup(group.name())
            .setKeys(key)
            .setTag("plain")
            .setBody("{}".getBytes(UTF_8));
    if (group.hasSequences()) {
      message.addProperty("sequence", Integer.toString(number));
    }
    sendTimes.put(key, Instant.now());
    await()
        .atMost(StockCluster.TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .untilAsserted(() -> producer.send(message.build()));
    confirmed.put(group, number);
  }

  int sent(Group group) {
    return confirmed.getOrDefault(group, 0);
  }

  Instant sentAt(String key) {
    return Objects.requireNonNull(sendTimes.get(key));
  }

  /** Waits until every group has sent this many further messages. */
  void awaitRounds(int rounds) {
    Map.copyOf(confirmed)
        .forEach((group, before) ->
            await("messages of " + group)
                .atMost(StockCluster.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> sent(group) >= before + rounds));
  }

  /** Stops after the current messages are confirmed. */
  @Override
  public void close() throws IOException {
    threads.shutdown();
    await().atMost(StockCluster.TIMEOUT).until(threads::isTerminated);
    producer.close();
  }
}
