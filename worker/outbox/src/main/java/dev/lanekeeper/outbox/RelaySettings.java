package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.settings.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a relay, which sends outbox rows to RocketMQ. Immutable.
 *
 * @param pageSize the maximum number of rows that are read, sent and marked as sent in one batch
 * @param pollInterval the pause if there is nothing to send or another relay is active
 * @param lease the time after which a relay's exclusive right to send expires without renewal
 * @param retention how long sent rows are kept; empty to keep them forever
 * @param groupRetention how long the counters of a group without rows are kept; empty for ever
 * @param untilIdle the idle time after which an active relay exits; empty for never
 */
public record RelaySettings(
    String topic,
    QueueSelector selector,
    int pageSize,
    Duration pollInterval,
    Duration lease,
    Optional<Duration> retention,
    Optional<Duration> groupRetention,
    Optional<Duration> untilIdle) {

  public static final String DEFAULT_POLL = "500ms";
  public static final String DEFAULT_LEASE = "30s";
  public static final String DEFAULT_BATCH = "100";
  public static final String DEFAULT_IN_FLIGHT = "16";
  public static final String DEFAULT_RETENTION = "7d";

  private static final int MAX_ROWS = 10_000;
  private static final Duration MIN_LEASE = Duration.ofSeconds(2);
  private static final Duration MAX_DURATION = Duration.ofDays(3650);

  /**
   * Validates a user's values.
   *
   * @param prefix the prefix of the option names in error messages, such as "--" for {@code
   *     --batch}
   * @param retention how long sent rows are kept; zero to keep them forever
   * @throws ProgramException if a value is out of range
   */
  public static RelaySettings checked(
      String prefix,
      String topic,
      QueueSelector selector,
      int batch,
      Duration poll,
      Duration lease,
      Duration retention,
      Optional<Duration> groupRetention,
      Optional<Duration> untilIdle) {
    require(batch >= 1 && batch <= MAX_ROWS, prefix + "batch", "from 1 to " + MAX_ROWS);
    require(
        poll.toMillis() >= 1 && poll.compareTo(MAX_DURATION) < 0, prefix + "poll", "at least 1ms");
    require(
        lease.compareTo(MIN_LEASE) >= 0 && lease.compareTo(MAX_DURATION) < 0,
        prefix + "lease",
        "at least 2s");
    require(
        lease.compareTo(poll.multipliedBy(2)) > 0,
        prefix + "lease",
        "more than twice " + prefix + "poll, since it is prolonged that often");
    require(
        !retention.isNegative() && retention.compareTo(MAX_DURATION) < 0,
        "--outbox-retention",
        "from 0s to 3650d");
    groupRetention.ifPresent(
        time ->
            require(
                time.toSeconds() >= 1 && time.compareTo(MAX_DURATION) < 0 && !retention.isZero(),
                "--outbox-group-retention",
                "from 1s to 3650d, with an --outbox-retention above 0s"));
    return new RelaySettings(
        topic,
        selector,
        batch,
        poll,
        lease,
        retention.isZero() ? Optional.empty() : Optional.of(retention),
        groupRetention,
        untilIdle);
  }

  /** Returns the default lease, or three poll intervals if that would be too short. */
  public static Duration defaultLease(Duration poll) {
    Duration usual = Durations.parse(DEFAULT_LEASE);
    return usual.compareTo(poll.multipliedBy(2)) > 0 ? usual : poll.multipliedBy(3);
  }

  private static void require(boolean condition, String option, String bounds) {
    if (!condition) {
      throw new ProgramException(ErrorCategory.USAGE, option + " has to be " + bounds);
    }
  }
}
