package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.outbox.RelaySettings;
import dev.lanekeeper.program.broker.EndpointsConverter;
import dev.lanekeeper.program.settings.Settings;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A picocli mixin with the options of {@code relay}. */
final class RelayOptions {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      defaultValue = "ledger",
      description =
          "The topic whose outbox rows are sent. Through a proxy, it must be a FIFO topic. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--name-server",
      paramLabel = "HOST:PORT",
      converter = EndpointsConverter.Hosts.class,
      description =
          "Send without a proxy, to the brokers of this NameServer; --endpoints is then ignored. The connection is encrypted only with --tls. Default: send through the proxy.")
  private @Nullable Endpoints nameServer;

  @Option(
      names = "--orderly",
      fallbackValue = "true",
      description =
          "Choose the queue of a group as Spring's syncSendOrderly does. Needs --name-server. All relays of a topic must agree. Default: choose as a proxy does.")
  private boolean orderly;

  @Option(
      names = "--in-flight",
      paramLabel = "N",
      defaultValue = RelaySettings.DEFAULT_IN_FLIGHT,
      description =
          "How many message groups may have an unconfirmed message at the same time. Each group has at most one. Default: ${DEFAULT-VALUE}.")
  private int inFlight;

  @Option(
      names = "--batch",
      paramLabel = "N",
      defaultValue = RelaySettings.DEFAULT_BATCH,
      description =
          "How many rows to read, send and mark together. After a crash, up to this number of messages may be sent twice. Default: ${DEFAULT-VALUE}.")
  private int batch;

  @Option(
      names = "--poll",
      paramLabel = "DURATION",
      defaultValue = RelaySettings.DEFAULT_POLL,
      description =
          "How long to wait if there is nothing to send, or if another relay is active. Default: ${DEFAULT-VALUE}.")
  private Duration poll = Duration.ZERO;

  @Option(
      names = "--lease",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description =
          "How long the active relay may be silent before another relay takes over, at least 2s. A relay that is stopped in order hands over at once. Default: ${DEFAULT-VALUE}.")
  private Duration claimDuration = Duration.ZERO;

  @Option(
      names = "--outbox-retention",
      paramLabel = "DURATION",
      defaultValue = RelaySettings.DEFAULT_RETENTION,
      description =
          "How long to keep rows that were sent. With 0s, they are never deleted. Default: ${DEFAULT-VALUE}.")
  private Duration retention = Duration.ZERO;

  @Option(
      names = "--outbox-group-retention",
      paramLabel = "DURATION",
      description =
          "How long to keep the sequence counter of a group after its last row was deleted. A group that returns later starts at 1 again, which its consumers may refuse. Default: for ever.")
  private @Nullable Duration groupRetention;

  @Option(
      names = "--until-idle",
      paramLabel = "DURATION",
      description =
          "Exit when there was nothing to send for this time. A relay that waits for another one is not idle. Default: run until stopped.")
  private @Nullable Duration untilIdle;

  Optional<Endpoints> nameServer() {
    return Optional.ofNullable(nameServer).flatMap(Endpoints::unlessNone);
  }

  QueueSelector selector() {
    return orderly ? QueueSelector.ORDERLY : QueueSelector.PROXY;
  }

  String topic() {
    return topic;
  }

  /**
   * Returns the limits for concurrent sends and retries.
   *
   * @throws ProgramException if {@code --in-flight} is out of range
   */
  SendPolicy policy() {
    return SendOptions.policy(inFlight);
  }

  /**
   * Returns the validated settings.
   *
   * @throws ProgramException if an option is out of range
   */
  RelaySettings settings() {
    Problems problems = new Problems();
    Names.requireTopic(problems, "--topic", topic);
    problems.require(
        !orderly || nameServer != null,
        "--orderly needs --name-server, because a proxy chooses the queues itself");
    problems.throwIfAny();
    try {
      return RelaySettings.checked(
          topic,
          selector(),
          batch,
          poll,
          Settings.isGiven(spec.findOption("--lease"))
              ? claimDuration
              : RelaySettings.defaultClaimDuration(claimDuration, poll),
          retention,
          Optional.ofNullable(groupRetention),
          Optional.ofNullable(untilIdle));
    } catch (ProgramException invalid) {
      throw new ProgramException(
          invalid.category(), invalid.phrase().render(RelayOptions::option), invalid);
    }
  }

  /** Returns the option for a setting of the relay. This command needs no prefix. */
  private static String option(SettingName name) {
    return "--" + name.key().replaceFirst("^relay-", "");
  }
}
