package dev.lanekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.admin.Backlog.Reading;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestNameServers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers that return the offsets of a queue, but not the message that waits in it. */
@Tag("long")
class UnreadableMessagesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String NAME = "unreadable";

  @AutoClose private final LocalTestBroker broker = LocalTestBroker.startWith("--remoting");

  @BeforeEach
  void sendToTheOnlyQueue() throws Exception {
    broker.createTopic(NAME, 1);
    broker.createGroup(NAME, true);
    new StartOffsets(TestNameServers.at(broker.nameServer()), NAME, NAME).store(StartFrom.FIRST);
    try (Sender sender = new Sender(broker.endpoints(), NAME)) {
      sender.sendPlain("A", "1", "{}");
    }
    await().atMost(TIMEOUT).until(() -> broker.lag(NAME, NAME) == 1);
  }

  @Test
  void remotingPortOfAProxyReturnsNoTime() throws Exception {
    NameServers proxy = TestNameServers.at(broker.remoting());

    Reading reading = reader(proxy).read();

    assertThat(reading.brokerFailure()).isEmpty();
    assertThat(reading.timeFailure()).get().asString().contains("not supported");
    QueueState queue = reading.queues().get(0);
    assertThat(queue.backlog()).isOne();
    assertThat(queue.waited()).isEmpty();
    assertThat(QueueContent.reader(proxy, NAME, NAME).read(Map.of(queue.name(), List.of(0L))))
        .singleElement()
        .satisfies(content -> assertThat(content.failure()).isPresent());
  }

  /** With tiered storage, too, old messages leave the broker's own disk. */
  @Test
  void messageThatHasLeftTheDiskDoesNotHideTheAgeOfOtherQueues() throws Exception {
    NameServers nameServer = TestNameServers.at(broker.nameServer());
    BacklogReader reader = reader(nameServer);
    Sender.fillOneFileOfTheLog(broker);
    broker.changeQueues(NAME, 2);
    new StartOffsets(nameServer, NAME, NAME).store(StartFrom.FIRST);
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), NAME)) {
      producer.send(new Message(NAME, new byte[1]), 1);
    }

    broker.expireMessages();

    await().atMost(TIMEOUT).until(() -> reader.read().timeFailure().isPresent());
    assertThat(reader.read().queues())
        .satisfiesExactly(
            expired -> assertThat(expired.waited()).isEmpty(),
            kept -> assertThat(kept.waited().orElseThrow()).isPositive());
  }

  private static BacklogReader reader(NameServers servers) {
    return new BacklogReader(servers, NAME, NAME, FilterExpression.SUB_ALL, false);
  }
}
