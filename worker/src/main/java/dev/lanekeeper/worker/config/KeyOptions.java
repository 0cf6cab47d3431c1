package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that say how to read a message's group, dedup key and sequence number; a picocli
 * mixin. Not modified after parsing.
 */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.PROCESSING)
final class KeyOptions {

  @Option(
      names = "--dedup-key",
      paramLabel = "RULE",
      defaultValue = "cloudevents",
      description =
          "Where to find the stable ID of a message: cloudevents (source and id), message-id, or fields. Fields are key, tag, property:NAME and json:/pointer, or several of them separated by commas. With message-id, an event that the application sends twice is applied twice. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String dedupKey = "cloudevents";

  @Option(
      names = "--dedup-compare",
      paramLabel = "content|id",
      defaultValue = "content",
      description =
          "What a message with a known dedup key is compared by: content or id. With content, another body or type is a conflict that parks the group. With id, it is a duplicate. Use id if a resend has a new timestamp, and ids are never reused. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String dedupCompare = "content";

  @Option(
      names = "--group-key",
      paramLabel = "RULE",
      description =
          "The message group of messages that were sent without one: queue, message, or fields as for --dedup-key. With queue, each queue keeps its order. With message, there is no order. Default: queue, or message if the consumer group already uses it.")
  @InSection(Section.RARE)
  private @Nullable String groupKey;

  @Option(
      names = "--sequence-key",
      paramLabel = "RULE",
      defaultValue = "cloudevents",
      description =
          "Where to find the sequence number: cloudevents (the optional sequence extension), or fields as for --dedup-key. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String sequenceKey = "cloudevents";

  @Option(
      names = "--type-key",
      paramLabel = "RULE",
      defaultValue = "cloudevents",
      description =
          "Where to find the type: cloudevents (the type attribute, or else the tag), or fields as for --dedup-key. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String typeKey = "cloudevents";

  @Option(
      names = "--sequence-rule",
      paramLabel = "RULE",
      defaultValue = "consecutive",
      description =
          "What sequence numbers mean: consecutive, rising or none. With consecutive, a message waits for missing numbers. With rising, gaps are normal, and a new event whose number is not higher is recorded as stale. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String sequenceRule = "consecutive";

  @Option(
      names = "--first-sequence",
      paramLabel = "0|1|any",
      defaultValue = "1",
      description =
          "The first number of a consecutive sequence: 0, 1 or any. Use any for a topic whose first messages are gone. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String firstSequence = "1";

  @Option(
      names = "--ignore-types",
      paramLabel = "TYPES",
      description =
          "The types to settle without running the handler, separated by commas. These messages still advance the sequence.")
  @InSection(Section.RARE)
  private @Nullable String ignoreTypes;
}
