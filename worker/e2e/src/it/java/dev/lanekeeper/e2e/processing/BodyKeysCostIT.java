package dev.lanekeeper.e2e.processing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.testing.RecordedStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Measures the cost of reading all four keys from a JSON body of 1 kB, compared with reading the
 * same values from properties. The messages have no content type, so the baseline parses nothing.
 */
@Tag("long")
@Isolated("it measures times")
@Tag("no-container")
class BodyKeysCostIT {
  private static final String TOPIC = "body-keys";
  private static final String OPTIONS =
      "--group-key %1$sgroup --dedup-key %1$sid --sequence-key %1$sversion --type-key %1$stype";
  private static final String PROPERTIES = "property:";
  private static final String BODY = "json:/";

  @Test
  void decodingFromTheBodyCostsMicroseconds() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    int repetitions = 100_000;
    Map<String, String> keys =
        Map.of("group", "order-0", "id", "event-0", "version", "1", "type", "changed");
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
    assertThat(micros)
        .hasEntrySatisfying(
            BODY,
            time ->
                assertThat(time - requireNonNull(micros.get(PROPERTIES)))
                    .as("a twentieth of the millisecond that a message costs in simple mode")
                    .isLessThan(50));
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
