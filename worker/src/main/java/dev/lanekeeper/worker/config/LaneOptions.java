package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that keep message groups from delaying each other; a picocli mixin. Not modified
 * after parsing.
 */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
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
}
