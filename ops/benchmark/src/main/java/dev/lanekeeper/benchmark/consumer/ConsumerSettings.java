package dev.lanekeeper.benchmark.consumer;

import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/**
 * The settings of a consumer process, passed as its only argument. Immutable.
 *
 * @param endpoints the address of the RocketMQ proxy, or of the NameServer if the subject pulls
 * @param topic the name of both the topic and the consumer group
 * @param databaseUrl the JDBC URL of the handler's database
 * @param concurrency how many messages are processed at once
 * @param commitLog the file of the {@link CommitLog}, which the benchmark creates
 * @param workerOptions additional command-line options for Lanekeeper's worker
 * @param delaySwitch the handler sleeps on slow events only while this file exists
 */
public record ConsumerSettings(
    Subject subject,
    String endpoints,
    String topic,
    String databaseUrl,
    int concurrency,
    Path commitLog,
    List<String> workerOptions,
    Path delaySwitch) {

  public String toArgument() {
    return JsonMapper.shared().writeValueAsString(this);
  }

  static ConsumerSettings ofArgument(String argument) {
    return JsonMapper.shared().readValue(argument, ConsumerSettings.class);
  }
}
