package dev.lanekeeper.testing;

import dev.lanekeeper.core.admin.Brokers;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Changes a topic's queues as {@code mqadmin updateTopic -r READ -w WRITE} does. */
public final class TopicQueues {
  private static final int UPDATE_TOPIC = 17;

  private TopicQueues() {}

  public static void set(TestBroker broker, String topic, int read, int write) throws IOException {
    Map<String, String> fields =
        Map.of(
            "topic",
            topic,
            "defaultTopic",
            topic,
            "readQueueNums",
            String.valueOf(read),
            "writeQueueNums",
            String.valueOf(write),
            "perm",
            "6",
            "topicFilterType",
            "SINGLE_TAG",
            "order",
            "false");
    new Brokers(TestNameServers.at(broker.nameServer()), topic)
        .request((_, _, connection) ->
            List.of(Brokers.requireSuccess(connection.request(UPDATE_TOPIC, fields))));
  }
}
