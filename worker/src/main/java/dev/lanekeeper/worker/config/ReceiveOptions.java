package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** A picocli mixin with the receive options. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // Picocli reads the mixin by reflection.
@InSection(Section.CONSUMER_GROUP)
public final class ReceiveOptions {

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      defaultValue = "ledger",
      description = "The FIFO or NORMAL topic to receive messages from. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--group",
      paramLabel = "NAME",
      defaultValue = "ledger-worker",
      description =
          "The consumer group. Except in pull mode, it must be configured for ordered delivery. Default: ${DEFAULT-VALUE}.")
  private String group = "ledger-worker";

  @Mixin private CommandSpec engine = EngineOptions.receiving();

  public String topic() {
    return topic;
  }

  public String group() {
    return group;
  }
}
