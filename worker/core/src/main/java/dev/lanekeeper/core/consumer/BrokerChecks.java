package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.background;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.admin.Backlog;
import dev.lanekeeper.core.admin.BacklogFigures;
import dev.lanekeeper.core.admin.BacklogWatch;
import dev.lanekeeper.core.admin.BlockedQueues;
import dev.lanekeeper.core.admin.OffsetReset;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.QueueContent;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.receive.RecentDeliveries;
import dev.lanekeeper.core.receive.TruncationWatch;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.BrokerView;
import dev.lanekeeper.core.store.consumer.BrokerWatch;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Jdbi;

/** Watches a consumer's brokers and backlog, for its metrics and heartbeats. Thread-safe. */
final class BrokerChecks {
  final BrokerWatch brokers;
  private final Optional<BacklogWatch> backlog;
  private final Optional<TruncationWatch> truncations;
  private final QueueWatch queueWatch;
  private final ConsumerDefinition consumer;
  private final Member member;
  private final Routine routine;
  private final TimeSource time;

  BrokerChecks(
      ConsumerDefinition consumer,
      Member member,
      Jdbi jdbi,
      LossDetection losses,
      RecentDeliveries deliveries,
      ConsumerEvents events,
      BrokerEvents brokerEvents,
      Routine routine,
      TimeSource time) {
    this.consumer = consumer;
    this.member = member;
    this.routine = routine;
    this.time = time;
    this.queueWatch =
        new QueueWatch(
            jdbi,
            new AddedQueues(member.consumerGroup(), consumer.topic()),
            losses.guard::resolvedAt,
            events);
    this.brokers =
        new BrokerWatch(jdbi, member.consumerGroup(), consumer.topic(), this::readRoute, events);
    this.backlog =
        consumer.transport().backlog(consumer).map(reader -> watch(reader, losses, brokerEvents));
    this.truncations =
        consumer.nameServers().map(servers -> truncations(servers, deliveries, losses, events));
    losses.deadLetters.ifPresent(letters ->
        brokerEvents.registerDeadLetterGauge(
            letters, () -> !brokers.missing().isEmpty(), consumer.consumerGroup()));
  }

  /** Pull mode records no deliveries for this watch, because it compares its own bookmarks. */
  private TruncationWatch truncations(
      NameServers servers,
      RecentDeliveries deliveries,
      LossDetection losses,
      ConsumerEvents events) {
    return new TruncationWatch(
        deliveries,
        QueueContent.reader(servers, consumer.topic(), consumer.consumerGroup()),
        time::nanoTime,
        truncation -> {
          List<OffsetReset.Position> positions =
              new OffsetReset(servers, consumer.topic(), consumer.consumerGroup())
                  .positions(Instant.now().minus(truncation.period(time.nanoTime())));
          events.queueTruncated(truncation.lost());
          losses.truncated(truncation, positions);
        });
  }

  /** Checks the queues of the current route, and returns its brokers. */
  private Optional<Set<String>> readRoute() {
    Optional<ProbeResult<TopicRoute>> route = consumer.route();
    route.ifPresent(queueWatch::examine);
    return route.flatMap(TopicRoute::brokersOf);
  }

  private BacklogWatch watch(Backlog reader, LossDetection losses, BrokerEvents events) {
    BooleanSupplier isHalted = () -> !member.gate().state().expectsMessages();
    ReceiveSettings settings = consumer.receiveSettings();
    var queues = new BlockedQueues(settings.invisibleTime(), time::nanoTime, events);
    var watch =
        new BacklogWatch(
            reader,
            queues,
            isHalted,
            (states, start) -> {
              // A receiver that owns its queues reports their offsets after it has verified them.
              if (!consumer.settings().mode().ownsQueues() && !isHalted.getAsBoolean()) {
                losses.acknowledged(states, start);
              }
            });
    events.registerBacklogGauges(() -> figures(watch), settings.consumerGroup());
    return watch;
  }

  /** Returns what is known about the backlog; empty without a NameServer. */
  Optional<BacklogFigures> backlog() {
    return backlog.map(this::figures);
  }

  private BacklogFigures figures(BacklogWatch watch) {
    return hasHiddenQueues() ? watch.figures().withHiddenQueues() : watch.figures();
  }

  /** Returns whether messages can wait in queues that neither a reading nor a receive call sees. */
  private boolean hasHiddenQueues() {
    return !brokers.missing().isEmpty() || unreadQueues() > 0;
  }

  int unreadQueues() {
    return queueWatch.unreadQueues();
  }

  /** Returns the longest known wait in the brokers, and whether a message could be older. */
  WaitWatch.BrokerWait longestWait() {
    Optional<BacklogFigures> figures = backlog();
    BrokerView view;
    if (backlog.filter(BacklogWatch::isFailing).isPresent()) {
      view = BrokerView.FAILING;
    } else if (hasHiddenQueues()) {
      view = BrokerView.PARTIAL;
    } else {
      view = figures.map(BrokerChecks::view).orElse(BrokerView.NONE);
    }
    return new WaitWatch.BrokerWait(
        figures.map(BacklogFigures::longestWait).orElse(Duration.ZERO), view);
  }

  private static BrokerView view(BacklogFigures figures) {
    if (!figures.hasAllQueues() || !figures.hasAllTimes()) {
      return BrokerView.PARTIAL;
    }
    return figures.queues().stream().allMatch(queue -> queue.waited().isPresent())
        ? BrokerView.COMPLETE
        : BrokerView.NONE;
  }

  List<Task> tasks() {
    BooleanSupplier hasNews = routine.hasNews();
    return List.of(
        background("known brokers", SECOND.multipliedBy(2), brokers::update)
            .onlyIf(() -> member.has(Kind.MISSING_BROKER) || brokers.needsUpdate(hasNews)),
        background("known queues", SECOND.multipliedBy(2), queueWatch::record)
            .onlyIf(queueWatch::needsRecord)
            .atStop(queueWatch::record, SECOND),
        background("the route", BrokerWatch.ROUTE_INTERVAL, brokers::readRoute)
            .always()
            .interruptible(),
        background(
                "the backlog",
                BacklogWatch.POLL_INTERVAL,
                () -> backlog.ifPresent(Runnable::run),
                () -> truncations.ifPresent(Runnable::run))
            .always()
            .interruptible());
  }
}
