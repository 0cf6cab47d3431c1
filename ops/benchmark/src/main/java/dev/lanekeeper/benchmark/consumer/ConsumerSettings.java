package dev.lanekeeper.benchmark.consumer;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the benchmark tells the process of a consumer, as its only argument. Immutable.
 *
 * @param endpoints of the broker's proxy
 * @param topic to consume; the consumer group has the same name
 * @param databaseUrl of the ledger
 * @param concurrency messages in work at once
 * @param commitLog created by the benchmark
 * @param workerOptions more options for Lanekeeper
 * @param delaySwitch if present, the consumer handles {@link PlainEvent}s instead of ledger
 *     operations, and delays them only while this file exists
 */
public record ConsumerSettings(
    Subject subject,
    String endpoints,
    String topic,
    String databaseUrl,
    int concurrency,
    Path commitLog,
    List<String> workerOptions,
    Optional<Path> delaySwitch) {

  public String toArgument() {
    return JsonMapper.shared().writeValueAsString(this);
  }

  static ConsumerSettings ofArgument(String argument) {
    return JsonMapper.shared().readValue(argument, ConsumerSettings.class);
  }
}
