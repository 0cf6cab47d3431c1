package dev.lanekeeper.worker.config;

import dev.lanekeeper.engine.internal.store.retention.Retention;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for deleting old rows; a picocli mixin. */
@SuppressWarnings("UnusedVariable") // The fields are read by reflection.
@InSection(Section.DATABASE)
public final class RetentionOptions {
  @Option(
      names = "--purge",
      negatable = true,
      fallbackValue = "true",
      description = "Delete records whose retention time is over. Default: on.")
  @InSection(Section.RARE)
  private @Nullable Boolean purge;

  @Option(
      names = "--inbox-retention",
      paramLabel = "DURATION",
      defaultValue = "7d",
      description =
          "How long to keep the record of an applied message. After that, the worker recognizes a repeated message only by its sequence number. A repeated message without a sequence number is applied again. Default: ${DEFAULT-VALUE}.")
  private Duration inboxRetention = Retention.DEFAULT_INBOX;

  @Option(
      names = "--group-retention",
      paramLabel = "DURATION",
      defaultValue = "90d",
      description =
          "How long to keep the record of a message group that has ended. Other groups are kept forever. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration groupRetention = Duration.ofDays(90);

  @Option(
      names = "--redelivery-horizon",
      paramLabel = "DURATION",
      defaultValue = "4d",
      description =
          "How long after the first delivery a message can arrive again. No retention time may be shorter. Increase it if the broker keeps messages for longer than 72 hours (fileReservedTime). Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration redeliveryHorizon = Duration.ofDays(4);
}
