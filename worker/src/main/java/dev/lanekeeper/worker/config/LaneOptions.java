package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.program.settings.DurationConverter;
import dev.lanekeeper.program.settings.Problems;
import dev.lanekeeper.worker.lane.LaneSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * How groups are kept from delaying each other; a picocli mixin. Filled by picocli, then only read.
 */
@InSection(Section.PROCESSING)
public final class LaneOptions {

  @Option(
      names = "--defer-after",
      paramLabel = "DURATION|off",
      defaultValue = "50ms",
      description =
          "How long a message may block its queue while handlers are idle. It is then stored in the database and acknowledged, and its group continues from there. With off, a slow group delays its whole queue. Default: ${DEFAULT-VALUE}.")
  private String deferAfter = "50ms";

  @Option(
      names = "--max-rate",
      paramLabel = "N",
      description =
          "How many messages this worker starts per second at most, including retries. Use it to protect a service that the handler calls. Default: no limit.")
  private @Nullable Double maxRate;

  @Option(
      names = "--handler-timeout",
      paramLabel = "DURATION",
      defaultValue = "10m",
      description =
          "How long a handler may run before its attempt fails. A call to another service may take as long as its handler declares. Default: ${DEFAULT-VALUE}.")
  private Duration handlerTimeout = Duration.ofMinutes(10);

  @Option(
      names = "--max-deferred",
      paramLabel = "N",
      defaultValue = "1000",
      description =
          "How many deferred messages one message group may have. Further messages stay in the broker and block their queue. All groups together may have 20 times as many, and 1 GB. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private int maxDeferred = 1000;

  void check() {
    new Problems()
        .require(maxDeferred >= 1, "--max-deferred has to be at least 1")
        .require(maxRate == null || maxRate >= 0.001, "--max-rate has to be at least 0.001")
        .require(handlerTimeout.toSeconds() >= 1, "--handler-timeout has to be at least 1s")
        .collect(this::deferAfter)
        .throwIfAny();
  }

  private Optional<Duration> deferAfter() {
    try {
      return deferAfter.equalsIgnoreCase("off")
          ? Optional.empty()
          : Optional.of(new DurationConverter().convert(deferAfter));
    } catch (TypeConversionException invalid) {
      throw new ProgramException(
          ExitCode.USAGE, "--defer-after has to be off, or a duration such as 50ms", invalid);
    }
  }

  public Duration handlerTimeout() {
    return handlerTimeout;
  }

  /** Returns the settings for a worker whose handlers may use this number of connections. */
  public LaneSettings settings(int connections) {
    return new LaneSettings(
        connections,
        deferAfter(),
        maxDeferred,
        maxRate == null ? OptionalDouble.empty() : OptionalDouble.of(maxRate));
  }
}
