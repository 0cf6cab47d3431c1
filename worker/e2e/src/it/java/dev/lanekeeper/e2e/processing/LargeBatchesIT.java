package dev.lanekeeper.e2e.processing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.steps.SharingHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two workers in pull mode drain a backlog of two topics with their default settings. Their large
 * batches meet duplicates, failures, deferring and a rebalance.
 */
@Tag("long")
@ExtendWith(BrokerExtension.class)
class LargeBatchesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int QUEUES = 4;
  private static final int GROUPS_PER_QUEUE = 50;
  private static final int MESSAGES_PER_SEND = 1000;

  private final Random random = new Random(1);
  private final Map<String, List<String>> sent = new TreeMap<>();
  private int count;

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({"false, POSTGRESQL", "true, MARIADB"})
  void eachMessageIsAppliedOnceAndInOrder(
      boolean takesBatches, DatabaseProduct product, TestBroker broker) throws Exception {
    String group = "large-batches-" + takesBatches;
    List<String> topics = List.of(group + "-orders", group + "-bills");
    topics.forEach(topic -> broker.createTopic(topic, QUEUES));
    broker.createGroup(group, true);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    database.execute(SharingHandler.CREATE_TABLE);
    Programs programs = new Programs(folder, broker, String.join(",", topics), group);
    String[] options = {
      "--mode=pull",
      "--dedup-key=key",
      "--group-key=property:order",
      "--handler=sharing",
      "--handlers-path="
          + StepsJar.build(
              folder, takesBatches ? SharingHandler.Batches.class : SharingHandler.class)
    };
    Path latch = folder.resolve("latch");
    String blocking = "await " + latch;
    send(broker, topics.get(0), blocking);
    send(broker, topics.get(1), "fail");

    try (RunningProgram first = programs.worker(database, options)) {
      await()
          .atMost(TIMEOUT)
          .until(() ->
              Files.exists(Path.of(latch + ".reached"))
                  && number(database, "select count(*) from deferred_message") > 0);
      try (RunningProgram second = programs.worker(database, options)) {
        second.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
        for (String topic : topics) {
          send(broker, topic, "fail");
        }
        first.terminate();
        Files.createFile(latch);

        await()
            .atMost(TIMEOUT)
            .pollInterval(Duration.ofMillis(500))
            .untilAsserted(() -> {
              assertThat(number(database, "select count(distinct id) from done"))
                  .as(second::stderr)
                  .isEqualTo(count);
              assertThat(number(database, "select count(*) from deferred_message")).isZero();
            });
      }
    }

    Map<String, List<String>> applied =
        database.query("select concat(message_group, ' ', id) from done order by number").stream()
            .map(row -> row.split(" ", 2))
            .collect(
                groupingBy(row -> row[0], Collectors.mapping(row -> row[1], Collectors.toList())));
    assertThat(applied).containsExactlyInAnyOrderEntriesOf(sent);
    assertThat(number(database, "select count(*) from done group by batch order by 1 desc limit 1"))
        .as("the largest batch")
        .isGreaterThan(32);
  }

  /** Sends to each queue. One late message of each has the special body, and 2 % are repeated. */
  private void send(TestBroker broker, String topic, String special) throws Exception {
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), topic)) {
      for (int queue = 0; queue < QUEUES; queue++) {
        List<Message> messages = new ArrayList<>();
        for (int i = 0; i < MESSAGES_PER_SEND; i++) {
          String order = queue + "-" + random.nextInt(GROUPS_PER_QUEUE);
          messages.add(message(topic, order, i == MESSAGES_PER_SEND - 100 ? special : "plain"));
          if (random.nextInt(50) == 0) {
            messages.add(messages.get(random.nextInt(messages.size())));
          }
        }
        producer.sendAll(messages, queue);
      }
    }
  }

  private Message message(String topic, String order, String body) {
    String id = Integer.toString(count++);
    sent.computeIfAbsent(topic + "/" + order, _ -> new ArrayList<>()).add(id);
    Message message = new Message(topic, "plain", id, body.getBytes(UTF_8));
    message.putUserProperty("order", order);
    return message;
  }

  private static int number(LedgerDatabase database, String query) {
    return Integer.parseInt(database.query(query).get(0));
  }
}
