package dev.lanekeeper.e2e.faults;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Sender;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.rocketmq.client.apis.ClientException;

/**
 * The topics of a history's consumer group. Each message group stays in one of them. Not
 * thread-safe.
 */
final class Topics implements AutoCloseable {
  private static final int QUEUES = 2;

  private final Map<String, Sender> senders = new TreeMap<>();
  private final LocalTestBroker broker;
  private final String consumerGroup;

  Topics(LocalTestBroker broker, String consumerGroup, int count) throws ClientException {
    this.broker = broker;
    this.consumerGroup = consumerGroup;
    for (int number = 0; number < count; number++) {
      String topic = consumerGroup + "-" + number;
      broker.createTopic(topic, QUEUES);
      senders.put(topic, new Sender(broker.endpoints(), topic));
    }
    broker.createGroup(consumerGroup, true);
  }

  List<String> names() {
    return List.copyOf(senders.keySet());
  }

  int queues() {
    return QUEUES * senders.size();
  }

  /** Returns a group's topic. Groups that must meet in one consumer are called neighbours. */
  String of(String group) {
    return names()
        .get(group.startsWith("neighbour") ? 0 : Math.floorMod(group.hashCode(), senders.size()));
  }

  void send(Event event, String body) {
    Sender sender = requireNonNull(senders.get(of(event.group())));
    if (event.isSequenced()) {
      sender.sendSequenced(event.group(), event.id(), event.number(), body);
    } else {
      sender.sendPlain(event.group(), event.id(), body);
    }
  }

  /** Returns the number of unacknowledged messages. */
  long lag() {
    return names().stream().mapToLong(topic -> broker.lag(consumerGroup, topic)).sum();
  }

  @Override
  public void close() throws IOException {
    for (Sender sender : senders.values()) {
      sender.close();
    }
  }
}
