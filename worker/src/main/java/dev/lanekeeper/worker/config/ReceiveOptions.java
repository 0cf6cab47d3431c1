package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.GivenSetting;
import dev.lanekeeper.program.settings.SettingOptions;
import dev.lanekeeper.program.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
      description =
          "The FIFO or NORMAL topic to receive messages from, or several separated by commas. In the settings file, keys such as topics.NAME.handler give a topic its own handler, key rules and filter. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--group",
      paramLabel = "NAME",
      defaultValue = "ledger-worker",
      description =
          "The consumer group. Except in pull mode, it must be configured for ordered delivery. Default: ${DEFAULT-VALUE}.")
  private String group = "ledger-worker";

  @Mixin private CommandSpec engine = SettingOptions.mixin(CoreSettings.receiving());

  /** Returns the names in a value of {@code --topic}. */
  public static List<String> split(String topics) {
    return Stream.of(topics.split(",", -1)).map(String::strip).distinct().toList();
  }

  /**
   * Returns the settings of each topic.
   *
   * @throws ProgramException if the settings file has keys of an unknown topic
   */
  public List<TopicSettings> topics(
      ConsumerSettings common, HandlerOptions handling, Optional<Settings> source) {
    source.ifPresent(this::requireKnownTopics);
    return split(topic).stream()
        .map(name -> new TopicSettings(name, handling.names(), common).overriddenBy(source))
        .toList();
  }

  /** A misspelled topic would silently get the common handler and rules. */
  private void requireKnownTopics(Settings source) {
    List<String> known =
        split(topic + source.find("topic").map(setting -> "," + setting.value()).orElse(""));
    for (GivenSetting setting : source.ofTopics()) {
      if (known.stream().noneMatch(name -> setting.name().startsWith("topics." + name + "."))) {
        throw new ProgramException(
            ErrorCategory.CONFIGURATION,
            setting.origin()
                + " belongs to none of the topics "
                + String.join(", ", known)
                + "; correct its name, or add the topic to --topic");
      }
    }
  }

  public String group() {
    return group;
  }
}
