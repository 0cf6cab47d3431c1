package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the files of {@code src/test/resources/streams} as the broker would deliver them. */
public final class RecordedStream {
  private RecordedStream() {}

  public static Path file(String name) {
    return Checkout.ROOT.resolve("worker/core/src/test/resources/streams/" + name + ".jsonl");
  }

  /** Returns the messages of a file, with new message ids. */
  public static List<RawMessage> read(String name) {
    try {
      return Files.readAllLines(file(name)).stream().map(RecordedStream::parse).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Returns a message without a group, in queue 0. Single quotes in the body become double quotes.
   */
  public static RawMessage plain(String keys, String body) {
    return message(
        QueueGroup.name("broker-a", 0),
        "paid",
        keys,
        Map.of("region", "eu"),
        body.replace('\'', '"'));
  }

  /** Parses rules that are written as on the command line. */
  public static ConsumerRules rules(String options) {
    Map<Setting<?>, String> values = new HashMap<>();
    for (String option : options.split("(^| )--")) {
      if (!option.isEmpty()) {
        String[] words = option.strip().split("[ =]", 2);
        values.put(
            CoreSettings.named(words[0]).orElseThrow(), words.length == 1 ? "true" : words[1]);
      }
    }
    ConsumerSettings settings = new ConsumerSettings(values);
    settings.checkProcessing();
    return settings.keyRules();
  }

  private static RawMessage parse(String line) {
    JsonNode json = JsonMapper.shared().readTree(line);
    Map<String, String> properties = new HashMap<>();
    json.path("props").forEachEntry((name, value) -> properties.put(name, value.asString()));
    return message(
        json.has("group")
            ? json.get("group").asString()
            : QueueGroup.name("broker-a", json.get("queue").asInt()),
        json.path("tag").stringValue(null),
        String.join(" ", json.path("keys").valueStream().map(JsonNode::asString).toList()),
        properties,
        json.get("body").asString());
  }

  private static RawMessage message(
      String group,
      @Nullable String tag,
      String keys,
      Map<String, String> properties,
      String body) {
    return new RawMessage(
        "test",
        group,
        tag,
        keys,
        properties,
        body.getBytes(UTF_8),
        UUID.randomUUID().toString(),
        1,
        Instant.parse("2026-11-30T00:00:00Z"));
  }
}
