package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Range;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a relay, which sends outbox rows to RocketMQ. Immutable.
 *
 * @param pageSize the maximum number of rows that are read, sent and marked as sent at once
 * @param pollInterval the pause if there is nothing to send or another relay is active
 * @param claimDuration the time after which a relay's exclusive right to send expires without
 *     renewal
 * @param retention how long sent rows are kept; empty to keep them forever
 * @param groupRetention how long the counters of a group without rows are kept; empty for ever
 * @param untilIdle the idle time after which an active relay exits; empty for never
 */
public record RelaySettings(
    String topic,
    QueueSelector selector,
    int pageSize,
    Duration pollInterval,
    Duration claimDuration,
    Optional<Duration> retention,
    Optional<Duration> groupRetention,
    Optional<Duration> untilIdle) {

  public static final String DEFAULT_POLL = "500ms";

  public static final String DEFAULT_BATCH = "100";
  public static final String DEFAULT_IN_FLIGHT = "16";
  public static final String DEFAULT_RETENTION = "7d";

  private static final Duration MAX_DURATION = Duration.ofDays(3650);

  public static final Setting<Duration> RELAY_POLL =
      Setting.of("relay-poll", ValueType.DURATION)
          .byDefault(DEFAULT_POLL)
          .range(from(Duration.ofMillis(1), "at least 1ms"))
          .help(
              Section.RARE,
              "How long the relay waits if there is nothing to send, or if another relay is active.");

  public static final Setting<Duration> RELAY_LEASE =
      Setting.of("relay-lease", ValueType.DURATION)
          .byDefault("10s")
          .range(from(Duration.ofSeconds(2), "at least 2s"))
          .help(
              Section.RARE,
              "How long the active relay may be silent before another one takes over.");

  public static final Setting<Integer> RELAY_BATCH =
      Setting.of("relay-batch", ValueType.COUNT)
          .byDefault(DEFAULT_BATCH)
          .range(Range.between(1, 10_000))
          .help(Section.RARE, "How many outbox rows to read, send and mark together.");

  public static final Setting<Integer> RELAY_IN_FLIGHT =
      Setting.of("relay-in-flight", ValueType.COUNT)
          .byDefault(DEFAULT_IN_FLIGHT)
          .range(Range.between(1, 1024))
          .help(Section.RARE, "How many message groups may have an unconfirmed message.");

  public static final Setting<String> RELAY_ORDERLY_TOPICS =
      Setting.of("relay-orderly-topics", ValueType.text("TOPICS"))
          .help(
              Section.RARE,
              "The topics for which the relay chooses queues as syncSendOrderly does, separated by commas. Needs pull mode.");

  public static final Setting<Duration> OUTBOX_GROUP_RETENTION =
      Setting.of("outbox-group-retention", ValueType.DURATION)
          .defaultInWords("for ever")
          .help(
              Section.RARE,
              "How long to keep the sequence counter of a group after its last row was deleted. A group that returns later starts at 1 again, which its consumers may refuse.");

  public static final Setting<Duration> OUTBOX_RETENTION =
      Setting.of("outbox-retention", ValueType.DURATION)
          .byDefault(DEFAULT_RETENTION)
          .range(from(Duration.ZERO, "from 0s to 3650d"))
          .help(
              Section.RARE, "How long to keep sent outbox rows. With 0s, they are never deleted.");

  /** The settings of the relays in an application. */
  public static final List<Setting<?>> ALL =
      List.of(
          RELAY_POLL,
          RELAY_LEASE,
          RELAY_BATCH,
          RELAY_IN_FLIGHT,
          RELAY_ORDERLY_TOPICS,
          OUTBOX_GROUP_RETENTION,
          OUTBOX_RETENTION);

  /**
   * Validates a user's values.
   *
   * @param retention how long sent rows are kept; zero to keep them forever
   * @throws ProgramException if a value is out of range
   */
  public static RelaySettings checked(
      String topic,
      QueueSelector selector,
      int pageSize,
      Duration poll,
      Duration claimDuration,
      Duration retention,
      Optional<Duration> groupRetention,
      Optional<Duration> untilIdle) {
    RELAY_BATCH.requireInRange(pageSize);
    RELAY_POLL.requireInRange(poll);
    RELAY_LEASE.requireInRange(claimDuration);
    require(
        claimDuration.compareTo(poll.multipliedBy(2)) > 0,
        Phrase.format(
            "%s has to be more than twice %s, since it is prolonged that often",
            RELAY_LEASE, RELAY_POLL));
    OUTBOX_RETENTION.requireInRange(retention);
    groupRetention.ifPresent(time ->
        require(
            time.toSeconds() >= 1 && time.compareTo(MAX_DURATION) < 0 && !retention.isZero(),
            Phrase.format(
                "%s has to be from 1s to 3650d, with an %s above 0s",
                OUTBOX_GROUP_RETENTION, OUTBOX_RETENTION)));
    return new RelaySettings(
        topic,
        selector,
        pageSize,
        poll,
        claimDuration,
        retention.isZero() ? Optional.empty() : Optional.of(retention),
        groupRetention,
        untilIdle);
  }

  /**
   * Returns a program's usual claim duration, or three poll intervals if that would be too short.
   */
  public static Duration defaultClaimDuration(Duration usual, Duration poll) {
    return usual.compareTo(poll.multipliedBy(2)) > 0 ? usual : poll.multipliedBy(3);
  }

  private static Range<Duration> from(Duration min, String description) {
    return new Range<>(
        description, time -> time.compareTo(min) >= 0 && time.compareTo(MAX_DURATION) < 0);
  }

  private static void require(boolean condition, Phrase problem) {
    if (!condition) {
      throw new ProgramException(ErrorCategory.USAGE, problem);
    }
  }
}
