package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.urgent;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.UnacknowledgedMessage;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.BrokerView;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.consumer.StoredWaits;
import dev.lanekeeper.core.store.consumer.StoredWaits.Wait;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage.Place;
import dev.lanekeeper.core.store.consumer.WaitReport;
import dev.lanekeeper.core.store.group.GroupCounts;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.telemetry.Gauges;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/**
 * Finds the oldest unfinished message that a worker can know of, for its gauge and its heartbeat.
 * It combines the broker's backlog, the messages in the lanes, and those in the database. Ages
 * begin at the broker's store time, because a producer's clock can be wrong. Thread-safe.
 */
final class WaitWatch {

  private static final Duration MIN_DATABASE_INTERVAL = Duration.ofSeconds(5);

  /** A message that was received later can be older, so one group for each place is too few. */
  private static final int MAX_GROUPS = 1000;

  /** Without the whole backlog, the age of a received message stands for it during this time. */
  private static final Duration DELIVERY_VALIDITY = Duration.ofSeconds(15);

  private final Member member;
  private final Jdbi polling;
  private final LaneScheduler lanes;
  private final Supplier<BrokerWait> brokerWait;
  private final Supplier<GroupCounts> counts;
  private final TimeSource time;

  private volatile Optional<UnfinishedMessage> inDatabase = Optional.empty();
  private volatile WaitReport report;

  /** Only {@link #readDatabase} uses this. */
  private Optional<Sighting> firstUnordered = Optional.empty();

  /** The age of the last messages at their delivery. Only {@link #update} uses these three. */
  private Duration deliveredAge = Duration.ZERO;

  private long deliveredNanos;
  private long updatedNanos;

  /** When this worker first saw a message, by the monotonic clock. */
  private record Sighting(Instant bornAt, long nanos) {}

  /** The longest known wait in the broker, or zero. Only a complete view excludes a longer one. */
  record BrokerWait(Duration age, BrokerView view) {}

  WaitWatch(
      Member member,
      Jdbi polling,
      LaneScheduler lanes,
      Supplier<BrokerWait> brokerWait,
      Supplier<GroupCounts> counts,
      TimeSource time) {
    this.member = member;
    this.polling = polling;
    this.lanes = lanes;
    this.brokerWait = brokerWait;
    this.counts = counts;
    this.time = time;
    this.updatedNanos = time.nanoTime();
    this.report = new WaitReport(Optional.empty(), Optional.empty(), brokerWait.get().view());
  }

  /** Messages also grow older while the handler's service is down, so the tasks always run. */
  List<Task> tasks() {
    return List.of(
        new Task("the age of stored messages", false, this::databaseInterval, this::readDatabase)
            .always()
            .onlyIf(() -> shouldReadDatabase() || inDatabase.isPresent()),
        urgent("the oldest message", SECOND, this::update).always());
  }

  WaitReport report() {
    return report;
  }

  /** Returns the age of the oldest known message; NaN if there is none, but one could be unseen. */
  double oldestSeconds() {
    WaitReport current = report;
    long seconds = current.oldest().map(message -> message.age().toSeconds()).orElse(0L);
    return Gauges.atLeast((double) seconds, !current.view().isImpaired());
  }

  private Duration databaseInterval() {
    return Collections.max(List.of(MIN_DATABASE_INTERVAL, StoredWork.countInterval(counts.get())));
  }

  private boolean shouldReadDatabase() {
    return !member.gate().state().isPaused()
        && (member.has(Kind.DEFERRED)
            || member.has(Kind.UNORDERED)
            || counts.get().groups().containsKey(GroupState.WAITING));
  }

  private void readDatabase() {
    try {
      List<Wait> waits = shouldReadDatabase() ? readWaits() : List.of();
      noteFirstUnordered(waits);
      inDatabase = UnfinishedMessage.oldest(waits.stream().map(this::withWholeAge));
    } catch (JdbiException failure) {
      // Slow handlers can exhaust the pool, which must not end the alert about them.
      if (!SqlFailures.isExhaustedPool(failure)) {
        inDatabase = Optional.empty(); // Other workers may finish the message meanwhile.
        throw failure;
      }
    }
  }

  private List<Wait> readWaits() {
    var stored = new StoredWaits(member.consumerGroup());
    return polling.withHandle(handle -> stored.read(handle, MAX_GROUPS));
  }

  /** The database's age of an unordered message starts again with each further one of its queue. */
  private void noteFirstUnordered(List<Wait> waits) {
    Optional<Sighting> before = firstUnordered;
    firstUnordered =
        waits.stream()
            .filter(wait -> wait.message().place() == Place.UNORDERED)
            .findFirst()
            .map(wait ->
                before
                    .filter(seen -> seen.bornAt().equals(wait.bornAt()))
                    .orElseGet(() -> new Sighting(wait.bornAt(), time.nanoTime())));
  }

  /** Extends the age in the database by what this worker remembers of the message. */
  private UnfinishedMessage withWholeAge(Wait wait) {
    UnfinishedMessage message = wait.message();
    Optional<Duration> remembered =
        message.place() == Place.UNORDERED
            ? firstUnordered.map(seen -> elapsedSince(seen.nanos()))
            : message
                .group()
                .flatMap(group -> lanes.storeTimes().find(group, wait.bornAt()))
                .map(storedAt -> Duration.between(storedAt, time.now()));
    return remembered
        .filter(age -> age.compareTo(message.age()) > 0)
        .map(message::withAge)
        .orElse(message);
  }

  private void update() {
    Instant now = time.now();
    BrokerWait backlog = brokerWait.get();
    Duration delivered = deliveredAge(now);
    Duration age =
        backlog.view() == BrokerView.COMPLETE
            ? backlog.age()
            : Collections.max(List.of(backlog.age(), delivered));
    var inBroker = new UnfinishedMessage(age, Place.BROKER, Optional.empty());
    Optional<UnfinishedMessage> inLanes =
        lanes.oldestUnacknowledged().map(message -> describe(message, now));
    Optional<UnfinishedMessage> oldest =
        UnfinishedMessage.oldest(
            Stream.of(inDatabase, inLanes, Optional.of(inBroker))
                .flatMap(Optional::stream)
                .filter(message -> isNoticeable(message.age())));
    report = new WaitReport(oldest, oldest.map(_ -> now), backlog.view());
  }

  /** Returns how old the last received messages were; zero if the worker receives no more. */
  private Duration deliveredAge(Instant now) {
    Optional<Instant> stored = lanes.storeTimes().takeEarliest();
    if (stored.isPresent()) {
      // They came after the last update, which can be long ago if the process was frozen.
      deliveredAge = Duration.between(stored.get(), now).minus(elapsedSince(updatedNanos));
      deliveredNanos = updatedNanos;
    }
    updatedNanos = time.nanoTime();
    return elapsedSince(deliveredNanos).compareTo(DELIVERY_VALIDITY) < 0
        ? deliveredAge
        : Duration.ZERO;
  }

  private Duration elapsedSince(long nanos) {
    return Duration.ofNanos(time.nanoTime() - nanos);
  }

  private static UnfinishedMessage describe(UnacknowledgedMessage message, Instant now) {
    return new UnfinishedMessage(
        Duration.between(message.storedAt(), now),
        Place.BROKER,
        Optional.of(message.key()),
        message
            .lastFailure()
            .map(ErrorText::brief)
            .map(ErrorText::withoutResponse)
            .map(Passwords::masked));
  }

  /** Shorter waits are left out, because each change of the report costs a heartbeat. */
  private static boolean isNoticeable(Duration age) {
    return age.compareTo(SECOND) >= 0;
  }
}
