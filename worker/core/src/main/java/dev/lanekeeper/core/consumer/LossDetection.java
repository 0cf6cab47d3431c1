package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.background;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.admin.BacklogWatch;
import dev.lanekeeper.core.admin.DeadLetterWatch;
import dev.lanekeeper.core.admin.OffsetReset;
import dev.lanekeeper.core.admin.QueueState;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.restore.DeadLetterGaps;
import dev.lanekeeper.core.restore.LossGuard;
import dev.lanekeeper.core.restore.LossSettings;
import dev.lanekeeper.core.restore.LossWatch;
import dev.lanekeeper.core.restore.Truncation;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects that the database has lost commits of a consumer. Thread-safe. */
final class LossDetection {
  private static final Logger log = LoggerFactory.getLogger(LossDetection.class);

  /** An idle consumer looks for new dead letters at most once in so many intervals. */
  private static final int IDLE_ROUNDS = 5;

  final LossGuard guard;
  final LossWatch watch;
  final Optional<DeadLetterWatch> deadLetters;
  private final boolean isEmbedded;
  private final Optional<DeadLetterGaps> deadLetterGaps;
  private final BooleanSupplier hasNews;
  private final boolean isFiltered;

  /**
   * @param isDrained whether the worker is halted, and has no message that it could still commit
   */
  LossDetection(
      ConsumerDefinition consumer,
      Member member,
      SqlDatabase database,
      Jdbi handlerJdbi,
      BooleanSupplier isDrained,
      ConsumerEvents events,
      BrokerEvents brokerEvents,
      Routine routine,
      TimeSource time) {
    ConsumerSettings settings = consumer.settings();
    Jdbi jdbi = database.jdbi();
    var rules =
        new LossSettings(
            member.consumerGroup(),
            consumer.topic(),
            member.id(),
            settings.mode(),
            !settings.filterRule().isEmpty(),
            settings.retention().map(Retention::inbox));
    this.isEmbedded = database.isEmbedded();
    this.guard = new LossGuard(rules, member.gate(), time::nanoTime);
    this.watch =
        new LossWatch(
            jdbi,
            guard,
            isDrained,
            routine.isDue(),
            () ->
                consumer
                    .nameServers()
                    .map(servers -> firstOffsets(servers, consumer))
                    .orElse(Map.of()),
            events,
            time::nanoTime);
    String group = consumer.consumerGroup();
    this.deadLetters =
        consumer
            .nameServers()
            .filter(_ -> settings.mode().countsDeliveries())
            .map(servers ->
                new DeadLetterWatch(servers, consumer.topic(), group, brokerEvents::deadLetters));
    this.deadLetterGaps =
        deadLetters.map(
            letters -> new DeadLetterGaps(jdbi, guard, letters::endOffsets, letters::sentAt));
    this.hasNews = routine.isDue(IDLE_ROUNDS);
    this.isFiltered = rules.isFiltered();
    if (!handlerJdbi.equals(jdbi)) {
      guard.installIn(handlerJdbi);
    }
  }

  /** Looks for losses before the worker receives their successors. */
  void start() {
    watch.start();
    try {
      deadLetterGaps.filter(_ -> isFiltered).ifPresent(Runnable::run);
    } catch (RuntimeException unavailable) {
      log.debug("cannot look for dead letters yet", unavailable);
    }
  }

  /**
   * A loss pauses the consumer group, so its tasks always run. The next worker can write the last
   * checkpoints too.
   */
  List<Task> tasks() {
    Task gaps =
        background(
                "new dead letters",
                DeadLetterGaps.POLL_INTERVAL,
                () -> deadLetterGaps.ifPresent(Runnable::run))
            .onlyIf(hasNews);
    return List.of(
        background("lost commits", LossWatch.POLL_INTERVAL, watch)
            .always()
            .atStop(watch::finish, SECOND),
        background(
                "the dead-letter topic",
                BacklogWatch.POLL_INTERVAL,
                () -> deadLetters.ifPresent(Runnable::run))
            .always()
            .interruptible(),
        // An interrupt would close the file of an embedded database.
        isEmbedded ? gaps : gaps.interruptible());
  }

  /**
   * Takes the offsets that the brokers have, for the next comparison with the database.
   *
   * @param start a time before the offsets were read. An empty queue may have got messages since,
   *     and with a later time, its old offset would look like that of a topic that was created
   *     again
   */
  void acknowledged(List<QueueState> queues, Instant start) {
    queues.forEach(queue ->
        guard.acknowledgedBelow(
            new QueueOffset(queue.name(), queue.consumerOffset()), queue.nextSentAt(start)));
  }

  /**
   * Pauses the consumer group after a truncation. A queue that was emptied, and in which the group
   * has not advanced, has skipped nothing.
   *
   * @param positions the group's positions, with the offsets at the start of the {@link
   *     Truncation#period}
   */
  void truncated(Truncation truncation, List<OffsetReset.Position> positions) {
    String queue = truncation.lost().queue();
    if (!truncation.isEmptied()
        || positions.stream().anyMatch(each -> each.name().equals(queue) && each.next() > 0)) {
      watch.truncated(
          truncation,
          positions.stream()
              .collect(Collectors.toMap(OffsetReset.Position::name, OffsetReset.Position::atTime)));
    }
  }

  private static Map<String, Long> firstOffsets(NameServers servers, ConsumerDefinition consumer) {
    try {
      return new OffsetReset(servers, consumer.topic(), consumer.consumerGroup()).firstOffsets();
    } catch (IOException | RuntimeException unavailable) {
      log.debug("cannot read whether the broker still has the missing messages", unavailable);
      return Map.of();
    }
  }
}
