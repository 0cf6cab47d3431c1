package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.common.settings.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A picocli mixin with the options of {@code split}. */
final class SplitOptions {
  private static final Duration MIN_INVISIBLE_TIME = Duration.ofSeconds(10);
  private static final Duration MAX_INVISIBLE_TIME = Duration.ofHours(12);

  @Option(
      names = "--ledger-topic",
      paramLabel = "TOPIC",
      defaultValue = "ledgers",
      description = "The FIFO topic to receive ledger messages from. Default: ${DEFAULT-VALUE}.")
  private String ledgerTopic = "ledgers";

  @Option(
      names = "--group",
      paramLabel = "NAME",
      defaultValue = "ledger-splitter",
      description =
          "The consumer group. It must be configured for ordered delivery. Default: ${DEFAULT-VALUE}.")
  private String group = "ledger-splitter";

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      defaultValue = "ledger",
      description = "The FIFO topic to send the records to. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--in-flight",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "How many orders may have an unconfirmed message at the same time. Each order has at most one. With 1, the records of a ledger message are sent one after the other. Default: ${DEFAULT-VALUE}.")
  private int inFlight = 1;

  @Option(
      names = "--invisible-time",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description =
          "How long the broker reserves a ledger message for this process, from 10s to 12h. The time is extended while records are sent. After a crash, the next process waits until the time is over. Default: ${DEFAULT-VALUE}.")
  private Duration invisibleTime = Duration.ofSeconds(30);

  @Option(
      names = "--until-idle",
      paramLabel = "DURATION",
      description =
          "Exit when no ledger message has arrived for this time. Default: run until stopped.")
  private @Nullable Duration untilIdle;

  @Option(
      names = "--refused-dir",
      paramLabel = "FOLDER",
      description =
          "Where to store the body of a ledger message with a wrong record, so that you can correct it. Unordered deliveries that cannot be split are saved there too. Default: the temporary directory.")
  private @Nullable Path refusedDir;

  @Option(
      names = "--leave-out",
      paramLabel = "ID",
      split = ",",
      description =
          "The ID of a ledger message to acknowledge without sending its records. Use this after you have corrected and sent the records yourself. Separate several IDs with commas.")
  private List<String> leaveOut = List.of();

  String ledgerTopic() {
    return ledgerTopic;
  }

  String group() {
    return group;
  }

  String topic() {
    return topic;
  }

  Optional<Duration> untilIdle() {
    return Optional.ofNullable(untilIdle);
  }

  Path refusedDir() {
    return refusedDir == null ? Path.of(System.getProperty("java.io.tmpdir")) : refusedDir;
  }

  Set<String> leaveOut() {
    return Set.copyOf(leaveOut);
  }

  /**
   * Returns the validated invisible time, during which the broker does not redeliver a received
   * message.
   *
   * @throws ProgramException if the broker would refuse the value
   */
  Duration invisibleTime() {
    if (invisibleTime.compareTo(MIN_INVISIBLE_TIME) < 0
        || invisibleTime.compareTo(MAX_INVISIBLE_TIME) > 0) {
      throw new ProgramException(ErrorCategory.USAGE, "--invisible-time has to be from 10s to 12h");
    }
    return invisibleTime;
  }

  /**
   * Returns the limits for concurrent sends and retries.
   *
   * @throws ProgramException if {@code --in-flight} is out of range, {@code --topic} equals {@code
   *     --ledger-topic}, or the name of a topic or consumer group is invalid
   */
  SendPolicy policy() {
    Problems problems = new Problems();
    Names.requireTopic(problems, "--topic", topic);
    Names.requireTopicAndGroup(problems, "--ledger-topic", ledgerTopic, "--group", group);
    problems
        .require(
            !topic.equals(ledgerTopic),
            "--topic and --ledger-topic are the same; operations need their own")
        .throwIfAny();
    return SendOptions.policy(inFlight);
  }
}
