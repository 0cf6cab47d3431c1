package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.config.OnLostCommits;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.group.GroupCounts;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.retention.PurgeResult;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts what the periodic tasks find out about a consumer group: pauses, missing brokers,
 * lost commits, old rows and blocked groups. Thread-safe.
 */
public final class ConsumerEvents implements ConsumerListener {
  private static final Logger log = LoggerFactory.getLogger(ConsumerEvents.class);

  private final LongSupplier nanoTime;
  private final String consumerGroup;
  private final String topic;
  private final OnLostCommits policy;
  private final Mode mode;
  private final Counters<Metric> counters;
  private final AtomicInteger missingBrokers = new AtomicInteger();
  private volatile boolean hasLoss;
  private volatile boolean hasRoute = true;
  private volatile int unreadQueues;
  private volatile GroupCounts counts = GroupCounts.EMPTY;
  private volatile long countedAt;
  private volatile long exhaustedRedrives;
  private volatile long inboxBytes;
  private volatile Duration purgeLag = Duration.ZERO;

  /** The rows that the current purge has deleted. Guarded by {@code this}. */
  private PurgeResult purged = PurgeResult.EMPTY;

  /** Registers the metrics. */
  public ConsumerEvents(
      MeterRegistry registry,
      String topic,
      String consumerGroup,
      OnLostCommits policy,
      Mode mode,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.consumerGroup = consumerGroup;
    this.topic = topic;
    this.policy = policy;
    this.mode = mode;
    this.counters =
        Counters.of(
            registry,
            Metric.COMMIT_LOSSES,
            Metric.QUEUE_TRUNCATIONS,
            Metric.INBOX_PURGED,
            Metric.GROUPS_PURGED,
            Metric.EFFECTS_PURGED);
    for (GroupState state : EnumSet.of(GroupState.WAITING, GroupState.PARKED, GroupState.PAUSED)) {
      Metric.GROUPS.gauge(registry, () -> counts.groups().getOrDefault(state, 0L), state.label());
    }
    Metric.HELD.gauge(registry, () -> counts.held());
    Metric.DEAD_LETTERS.gauge(registry, () -> counts.dead());
    Metric.REDRIVEN.gauge(registry, () -> counts.redriven());
    Metric.INBOX_BYTES.gauge(registry, () -> inboxBytes);
    Metric.PURGE_LAG.gauge(registry, () -> purgeLag.toSeconds());
    Metric.REDRIVES_EXHAUSTED.gauge(registry, () -> exhaustedRedrives);
    Metric.HELD_OLDEST.gauge(registry, this::oldestHeld);
    Metric.BROKERS_MISSING.gauge(registry, () -> Gauges.atLeast(missingBrokers.get(), hasRoute));
    Metric.QUEUES_UNREAD.gauge(registry, () -> Gauges.atLeast(unreadQueues, hasRoute));
    Metric.DATABASE_RESTORED.gauge(registry, () -> hasLoss ? 1 : 0);
  }

  /** Updates the gauges with new counts. */
  public void counted(GroupCounts latest) {
    countedAt = nanoTime.getAsLong();
    counts = latest;
  }

  /** Sets the number of groups that are still parked after their last automatic redrive. */
  public void setExhaustedRedrives(long groups) {
    exhaustedRedrives = groups;
  }

  public void setInboxBytes(long bytes) {
    inboxBytes = bytes;
  }

  public void setPurgeLag(Duration lag) {
    purgeLag = lag;
  }

  /** Returns an age in seconds, which keeps growing while the database is unreachable. */
  private double oldestHeld() {
    double ageWhenCounted = counts.oldestHeld().toMillis() / 1e3;
    return ageWhenCounted == 0 ? 0 : ageWhenCounted + (nanoTime.getAsLong() - countedAt) / 1e9;
  }

  /** Counts the rows that one chunk has deleted, and logs the start and the end of a purge. */
  public synchronized void purged(PurgeResult chunk) {
    counters.count(Metric.INBOX_PURGED, chunk.inboxRows());
    counters.count(Metric.GROUPS_PURGED, chunk.groups());
    counters.count(Metric.EFFECTS_PURGED, chunk.effects());
    if (chunk.moreMayFollow()) {
      if (purged.isEmpty() && !chunk.isEmpty()) {
        log.info("removing records that are older than their retention");
      }
      purged = purged.plus(chunk);
    } else if (!purged.isEmpty()) {
      log.info(
          "removed {}, {} and {}",
          CountText.of(purged.inboxRows(), "inbox row"),
          CountText.of(purged.groups(), "message group"),
          CountText.of(purged.effects(), "effect record"));
      purged = PurgeResult.EMPTY;
    }
  }

  @Override
  public void rulesDiffer(Condition disagreement) {
    LogEvent.RULES_DIFFER.line().log("this worker waits. {}", disagreement.detail());
  }

  @Override
  public void handlersDiffer(Condition difference) {
    LogEvent.HANDLERS_DIFFER.line().log("workers have different handlers: {}", difference.detail());
  }

  @Override
  public void finishingDeferred(long messages) {
    LogEvent.FINISHING_DEFERRED
        .line()
        .log(
            "the group key or the topic has changed: this worker first finishes {}, which new"
                + " messages could overtake",
            CountText.of(messages, "deferred message"));
  }

  @Override
  public void rulesAgree() {
    LogEvent.RULES_AGREE.line().log("the workers with other rules are gone: this one receives");
  }

  @Override
  public void paused(ConsumerPause pause) {
    LogEvent.CONSUMER_PAUSED
        .line()
        .log(
            "the consumer group is paused by {} ({}); it continues {}",
            pause.author(),
            pause.reason(),
            pause.until().map(until -> "at " + until).orElse("after 'worker.jar resume'"));
  }

  @Override
  public void resumed() {

    LogEvent.CONSUMER_RESUMED.line().log("the pause is over: receiving continues");
  }

  @Override
  public void brokerMissing(String broker) {
    missingBrokers.incrementAndGet();
    LogEvent.BROKER_MISSING
        .line()
        .addKeyValue("broker", broker)
        .log(
            "broker {} of topic {} is missing. Its messages wait until it returns, and newer messages of"
                + " their groups can overtake them: see ops/README.md#a-broker-is-missing",
            broker,
            topic);
  }

  @Override
  public void brokerReturned(String broker) {
    missingBrokers.decrementAndGet();
    LogEvent.BROKER_RETURNED
        .line()
        .addKeyValue("broker", broker)
        .log("broker {} of topic {} has returned", broker, topic);
  }

  @Override
  public void brokerRetired(String broker) {
    missingBrokers.decrementAndGet();
    LogEvent.BROKER_RETIRED
        .line()
        .addKeyValue("broker", broker)
        .log("an operator has retired broker {} of topic {}", broker, topic);
  }

  @Override
  public void routeRead(boolean isKnown) {
    hasRoute = isKnown;
  }

  @Override
  public void queuesUnread(int count) {
    unreadQueues = count;
    if (count == 0) {
      return;
    }
    LogEvent.QUEUES_UNREAD
        .line()
        .addKeyValue("count", count)
        .log(
            "topic {} has {} that no consumer reads. Messages there are not delivered, and the backlog is"
                + " unknown. The order of the steps matters: see ops/README.md#queues-that-no-consumer-reads",
            topic,
            CountText.of(count, "write queue"));
  }

  @Override
  public void commitsLost(CommitLoss loss) {
    hasLoss = true;
    counters.count(Metric.COMMIT_LOSSES);
    LogEvent.DATABASE_RESTORED
        .line()
        .addKeyValue("cause", loss.cause().label())
        .addKeyValue("reset_to", loss.resetTo().toString())
        .log(
            "{}. {}. The consumer group is paused; {}",
            loss.description(),
            loss.cause().explanation() + deadLetterHint(loss),
            loss.cause().isRewound(policy, mode) && loss.cause() != LossCause.EXPIRED
                ? "the workers will rewind it and continue"
                : loss.remedy());
  }

  @Override
  public void lossResolved() {
    hasLoss = false;
  }

  @Override
  public void queueTruncated(QueueOffset next, long reached) {
    counters.count(Metric.QUEUE_TRUNCATIONS);
    LogEvent.QUEUE_TRUNCATED
        .line()
        .addKeyValue("queue", next.queue())
        .log(
            "the broker has lost the last messages of queue {} in topic {}, so the worker goes back from offset {} to {}."
                + " Those that no worker had received must be sent again: see ops/README.md#a-broker-has-lost-messages",
            next.queue(),
            topic,
            reached,
            next.offset());
  }

  /** Reports a loss in a mode that cannot go back by itself. */
  public void queueTruncated(QueueOffset lost) {
    counters.count(Metric.QUEUE_TRUNCATIONS);
    LogEvent.QUEUE_TRUNCATED
        .line()
        .addKeyValue("queue", lost.queue())
        .log(
            "the broker has lost the last messages of queue {} in topic {}, including offset {}."
                + " Those that no worker had received must be sent again: see ops/README.md#a-broker-has-lost-messages."
                + " Unless the topic was created again, the consumer group pauses for a rewind",
            lost.queue(),
            topic,
            lost.offset());
  }

  @Override
  public void topicRecreated(String broker) {
    LogEvent.TOPIC_RECREATED
        .line()
        .addKeyValue("broker", broker)
        .log(
            "topic {} was created again on broker {}; processing continues with its new offsets",
            topic,
            broker);
  }

  @Override
  public void rewindImpossible(long deleted) {
    LogEvent.REWIND_FAILED
        .line()
        .log(
            "cannot rewind: the broker has already deleted {}. The consumer group stays paused until an operator decides; see ops/README.md#the-database-was-restored",
            CountText.of(deleted, "message"));
  }

  @Override
  public void rewound(long messages) {
    LogEvent.REWOUND
        .line()
        .addKeyValue("count", messages)
        .log(
            "rewound the consumer group: the broker delivers {} again",
            CountText.of(messages, "message"));
  }

  @Override
  public void rewindFailed(Exception cause) {
    LogEvent.REWIND_FAILED
        .line()
        .log("cannot rewind, so the consumer group stays paused; retrying: {}", cause.getMessage());
  }

  /** Messages that the proxy has dead-lettered leave the same gap as moved offsets. */
  private String deadLetterHint(CommitLoss loss) {
    return mode.countsDeliveries()
            && (loss.cause() == LossCause.SKIPPED || loss.cause() == LossCause.UNKNOWN)
        ? ". They may also have used up their deliveries; look for them in %DLQ%" + consumerGroup
        : "";
  }
}
