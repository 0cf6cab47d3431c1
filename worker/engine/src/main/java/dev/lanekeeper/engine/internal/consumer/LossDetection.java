package dev.lanekeeper.engine.internal.consumer;

import static dev.lanekeeper.engine.internal.consumer.Task.SECOND;
import static dev.lanekeeper.engine.internal.consumer.Task.background;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.engine.internal.admin.BacklogWatch;
import dev.lanekeeper.engine.internal.admin.DeadLetterWatch;
import dev.lanekeeper.engine.internal.admin.OffsetReset;
import dev.lanekeeper.engine.internal.admin.QueueState;
import dev.lanekeeper.engine.internal.doctor.NewDatabaseWarning;
import dev.lanekeeper.engine.internal.gate.Gate;
import dev.lanekeeper.engine.internal.gate.Hindrance;
import dev.lanekeeper.engine.internal.message.QueueOffset;
import dev.lanekeeper.engine.internal.operate.AutomaticRewind;
import dev.lanekeeper.engine.internal.restore.DeadLetterGaps;
import dev.lanekeeper.engine.internal.restore.LossGuard;
import dev.lanekeeper.engine.internal.restore.LossSettings;
import dev.lanekeeper.engine.internal.restore.LossWatch;
import dev.lanekeeper.engine.internal.restore.OnLostCommits;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.store.retention.Retention;
import dev.lanekeeper.engine.internal.telemetry.BrokerEvents;
import dev.lanekeeper.engine.internal.telemetry.ConsumerEvents;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects that the database has lost commits of a consumer, and rewinds if it may. Thread-safe. */
final class LossDetection {
  private static final Logger log = LoggerFactory.getLogger(LossDetection.class);

  /** An idle consumer looks for new dead letters at most once in so many intervals. */
  private static final int IDLE_ROUNDS = 5;

  final LossGuard guard;
  final LossWatch watch;
  private final Optional<AutomaticRewind> rewind;
  private final Gate gate;
  private final Optional<DeadLetterWatch> deadLetters;
  private final Optional<DeadLetterGaps> deadLetterGaps;
  private final BooleanSupplier hasNews;
  private final boolean isFiltered;

  /**
   * @param isDrained whether the worker is halted, and has no message that it could still commit
   */
  LossDetection(ConsumerContext context, Pipeline pipeline, BooleanSupplier isDrained) {
    ConsumerSettings settings = context.settings();
    ConsumerEvents events = context.monitoring().consumerEvents;
    Jdbi jdbi = context.database().jdbi();
    var rules =
        new LossSettings(
            context.name(),
            context.topic(),
            context.member().id(),
            settings.mode(),
            !settings.filterRule().isEmpty(),
            settings.retention().map(Retention::inbox));
    this.gate = context.gate();
    this.guard =
        new LossGuard(
            rules,
            context.gate(),
            context::nanoTime,
            NewDatabaseWarning.of(context.database(), context.name(), context.topic()));
    this.watch =
        new LossWatch(
            jdbi,
            guard,
            isDrained,
            context.hasNewsOrTurn(),
            () ->
                context
                    .nameServers()
                    .map(servers -> firstOffsets(servers, context.definition()))
                    .orElse(Map.of()),
            events,
            context::nanoTime);
    this.rewind =
        context
            .nameServers()
            .filter(servers -> settings.onLostCommits() == OnLostCommits.REWIND)
            .map(servers -> new AutomaticRewind(jdbi, servers, rules, events));
    String group = context.definition().consumerGroup();
    BrokerEvents brokerEvents = context.monitoring().brokerEvents;
    this.deadLetters =
        context
            .nameServers()
            .filter(servers -> settings.mode().countsDeliveries())
            .map(
                servers ->
                    new DeadLetterWatch(
                        servers, context.topic(), group, brokerEvents::deadLetters));
    deadLetters.ifPresent(letters -> brokerEvents.registerDeadLetterGauge(letters, group));
    this.deadLetterGaps =
        deadLetters.map(
            letters -> new DeadLetterGaps(jdbi, guard, letters::endOffsets, letters::sentAt));
    this.hasNews = context.hasNewsOrTurn(IDLE_ROUNDS);
    this.isFiltered = rules.isFiltered();
    if (context.engine().transactions().isPresent()) {
      guard.installIn(pipeline.handlerJdbi());
    }
  }

  /** Looks for losses before the worker receives their successors. */
  void start() {
    watch.start();
    try {
      deadLetterGaps.filter(gaps -> isFiltered).ifPresent(Runnable::run);
    } catch (RuntimeException unavailable) {
      log.debug("cannot look for dead letters yet", unavailable);
    }
  }

  /**
   * A loss pauses the consumer group, so its tasks always run. The next worker can write the last
   * checkpoints too.
   */
  List<Task> tasks() {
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
        background(
                "new dead letters",
                DeadLetterGaps.POLL_INTERVAL,
                () -> deadLetterGaps.ifPresent(Runnable::run))
            .interruptible()
            .onlyIf(hasNews),
        background("a rewind", SECOND, () -> rewind.ifPresent(Runnable::run))
            .always()
            .onlyIf(() -> gate.has(Hindrance.LOST_COMMITS)));
  }

  /**
   * Takes the offsets that the brokers have, for the next comparison with the database.
   *
   * @param start a time before the offsets were read. An empty queue may have got messages since,
   *     and with a later time, its old offset would look like that of a topic that was created
   *     again
   */
  void acknowledged(List<QueueState> queues, Instant start) {
    queues.forEach(
        queue ->
            guard.acknowledgedBelow(
                new QueueOffset(queue.name(), queue.consumerOffset()),
                queue.oldest().orElse(start)));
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
