package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.steps.ArrivalsHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.message.QueueGroup;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Measures the cost of reading all four keys from a JSON body of 1 kB, compared with reading the
 * same values from properties. The messages have no content type, so the baseline parses nothing.
 */
@Tag("long")
class BodyKeysCostIT {
  private static final String TOPIC = "body-keys";
  private static final String OPTIONS =
      "--group-key %1$sgroup --dedup-key %1$sid --sequence-key %1$sversion --type-key %1$stype";
  private static final String PROPERTIES = "property:";
  private static final String BODY = "json:/";
  private static final int MESSAGES = 6000;
  private static final int ROUNDS = 6;

  /** A multiple of the 16 queues: the producer rotates through them, so each group stays in one. */
  private static final int GROUPS = 512;

  @TempDir Path folder = Path.of("");

  @Test
  void decodingFromTheBodyCostsMicroseconds() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    int repetitions = 100_000;
    Map<String, String> keys = keys(0);
    byte[] body = body(keys);
    Map<String, Double> micros = new TreeMap<>();
    for (String source : List.of(PROPERTIES, BODY, PROPERTIES, BODY)) { // The first two warm up.
      Decoder decoder = new Decoder(TOPIC, RecordedStream.rules(OPTIONS.formatted(source)).keys());
      long start = threads.getCurrentThreadCpuTime();
      for (int i = 0; i < repetitions; i++) {
        decoder
            .decode(
                decoder.grouped(
                    new RawMessage(
                        TOPIC, QueueGroup.UNKNOWN, null, "", keys, body, "id", 1, Instant.EPOCH)))
            .orThrow();
      }
      micros.put(source, (threads.getCurrentThreadCpuTime() - start) / 1e3 / repetitions);
    }
    System.out.println("body keys: microseconds of processor time per message: " + micros);
    assertThat(micros.values()).allMatch(time -> time < 100);
  }

  @Test
  @ExtendWith(BrokerExtension.class)
  void keysFromTheBodyCostLessThanFivePercentOfTheThroughput(TestBroker broker) throws Exception {
    broker.createNormalTopic(TOPIC);
    broker.changeQueues(TOPIC, 16);
    send(broker);
    Path handler = StepsJar.build(folder, ArrivalsHandler.class);
    for (String warmUp : List.of(BODY, PROPERTIES, BODY)) {
      seconds(broker, handler, warmUp);
    }

    double fromProperties = 0;
    double fromBody = 0;
    for (int round = 0; round < ROUNDS; round += 2) { // The mirrored order cancels a steady drift.
      fromProperties += seconds(broker, handler, PROPERTIES);
      fromBody += seconds(broker, handler, BODY) + seconds(broker, handler, BODY);
      fromProperties += seconds(broker, handler, PROPERTIES);
    }
    System.out.println("body keys: throughput ratio " + fromProperties / fromBody);
    assertThat(fromProperties / fromBody).isGreaterThan(0.95);
  }

  /** Returns the time in which a new consumer group applies the whole topic. */
  private double seconds(TestBroker broker, Path handler, String source) {
    String group = TOPIC + "-" + UUID.randomUUID();
    broker.createGroup(group, true);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute(ArrivalsHandler.CREATE_TABLE);
    List<String> arguments = new ArrayList<>(List.of(OPTIONS.formatted(source).split(" ", -1)));
    arguments.addAll(List.of("--handler=arrivals", "--handlers-path=" + handler));
    String summary =
        new Programs(folder, broker, TOPIC, group)
            .drain(database, "1s", arguments.toArray(String[]::new))
            .stdout();

    assertThat(database.query("select id from arrival")).hasSize(MESSAGES);
    System.out.println("body keys: " + source + " " + summary.strip());
    return JsonMapper.shared().readTree(summary).findPath("seconds").asDouble();
  }

  private static void send(TestBroker broker) throws Exception {
    ClientServiceProvider client = ClientServiceProvider.loadService();
    try (Producer producer =
        client
            .newProducerBuilder()
            .setClientConfiguration(
                ClientConfiguration.newBuilder()
                    .setEndpoints(broker.endpoints())
                    .enableSsl(false)
                    .build())
            .build()) {
      for (int i = 0; i < MESSAGES; i++) {
        MessageBuilder message = client.newMessageBuilder().setTopic(TOPIC).setBody(body(keys(i)));
        keys(i).forEach(message::addProperty);
        producer.send(message.build());
      }
    }
  }

  private static Map<String, String> keys(int number) {
    return Map.of(
        "group",
        "order-" + number % GROUPS,
        "id",
        "event-" + number,
        "version",
        Integer.toString(number / GROUPS + 1),
        "type",
        "changed");
  }

  /** Returns about 1 kB in 44 members. */
  private static byte[] body(Map<String, String> keys) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    for (int i = 10; i < 30; i++) {
      json.put("text" + i, "an ordinary value").put("number" + i, 1_000_000 + i);
    }
    keys.forEach(json::put);
    return JsonMapper.shared().writeValueAsBytes(json);
  }
}
