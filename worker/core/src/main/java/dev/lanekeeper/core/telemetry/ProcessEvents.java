package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.DeferredBacklog;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.ProcessListener;
import dev.lanekeeper.core.process.effect.EffectOutcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Counts what happens to messages, and logs failures, state changes of groups and other unusual
 * events. Successful messages are not logged. No label contains a message group, an id or an error
 * text, so the number of series does not depend on the messages. Thread-safe.
 */
public final class ProcessEvents implements ProcessListener {
  private static final Outcome.Settled EARLY = new Outcome.Held(Reason.EARLY);
  private static final Set<Reason> PARKING_REASONS =
      EnumSet.of(
          Reason.ATTEMPTS,
          Reason.REJECTED,
          Reason.CONFLICT,
          Reason.MISROUTED,
          Reason.REORDERED,
          Reason.GAP,
          Reason.PARTLY_APPLIED,
          Reason.UNKNOWN_EFFECT);

  private final Spelling spelling;
  private final Activity activity;
  private final Counters<Metric> counters;
  private final Counters<Fate> messages;
  private final Counters<FailureClassifier.Kind> failedAttempts;
  private final Counters<Reason> parkings;
  private final Counters<EffectOutcome> effects;
  private final Counters<Boolean> sharedTransactions;
  private final Timer handlerTime;
  private final Timer endToEndTime;
  private final AtomicLong lagMillis = new AtomicLong();

  private final StackTraceLog stackTraces = new StackTraceLog();
  private final AtomicBoolean loggedEarly = new AtomicBoolean();
  private final AtomicBoolean loggedUngrouped = new AtomicBoolean();
  private final AtomicBoolean loggedGroupedByQueue = new AtomicBoolean();
  private final AtomicBoolean loggedMixedGroups = new AtomicBoolean();
  private final AtomicBoolean loggedDoubtfulEffect = new AtomicBoolean();
  private final LogThrottle staleLimiter;
  private final LogThrottle reorderedLimiter;
  private final LogThrottle resentLimiter;
  private final LogThrottle differingLimiter;
  private final LogThrottle connectionLostLimiter;
  private final LogThrottle lockWaitLimiter;
  private final LogThrottle refusalLimiter;
  private final LogThrottle keepsFailingLimiter;
  private final Set<String> loggedFullGroups = ConcurrentHashMap.newKeySet();
  private volatile boolean hasAppliedByQueue;
  private volatile boolean hasAppliedByGroup;

  /**
   * Registers the metrics.
   *
   * @param spelling names the settings in a log message
   */
  public ProcessEvents(MeterRegistry registry, Spelling spelling, Activity activity) {
    this.spelling = spelling;
    this.activity = activity;
    this.staleLimiter = new LogThrottle(activity.clock());
    this.reorderedLimiter = new LogThrottle(activity.clock());
    this.resentLimiter = new LogThrottle(activity.clock());
    this.differingLimiter = new LogThrottle(activity.clock());
    this.connectionLostLimiter = new LogThrottle(activity.clock());
    this.lockWaitLimiter = new LogThrottle(activity.clock());
    this.refusalLimiter = new LogThrottle(activity.clock());
    this.keepsFailingLimiter = new LogThrottle(activity.clock());
    this.counters =
        Counters.of(
            registry,
            Metric.ATTEMPTS,
            Metric.RESENT,
            Metric.DIFFERING_DUPLICATES,
            Metric.REORDERED,
            Metric.EARLY_ARRIVALS,
            Metric.GROUP_FULL,
            Metric.DUPLICATE_CALLBACK_FAILURES,
            Metric.DEFERRALS,
            Metric.DEFERRALS_REFUSED);
    this.messages = Counters.of(registry, Metric.MESSAGES, EnumSet.allOf(Fate.class), Fate::label);
    this.failedAttempts =
        Counters.of(registry, Metric.ATTEMPTS_FAILED, FailureClassifier.Kind.class);
    this.parkings = Counters.of(registry, Metric.PARKINGS, PARKING_REASONS, Reason::label);
    this.effects =
        Counters.of(
            registry, Metric.EFFECTS, EnumSet.allOf(EffectOutcome.class), EffectOutcome::label);
    this.sharedTransactions =
        Counters.of(registry, Metric.SHARED_TRANSACTIONS, "committed", "undone");
    this.handlerTime = Metric.HANDLER.timer(registry);
    this.endToEndTime = Metric.END_TO_END.timer(registry);
    Metric.LAG.gauge(registry, () -> lagMillis.doubleValue() / 1000);
  }

  /** Returns an instance that only logs, for a command that runs a handler. */
  public static ProcessEvents withoutMetrics() {
    return new ProcessEvents(
        new CompositeMeterRegistry(),
        Spelling.COMMAND_LINE,
        new Activity(TimeSource.SYSTEM::nanoTime));
  }

  /** Registers the gauges of lanes, deferred messages and hanging handlers. */
  public static void registerGauges(
      MeterRegistry registry,
      Deferrals deferrals,
      HandlerWatchdog watchdog,
      IntSupplier lanes,
      IntSupplier busy) {
    Metric.LANES.gauge(registry, lanes::getAsInt);
    Metric.LANES_BUSY.gauge(registry, busy::getAsInt);
    Supplier<DeferredBacklog> backlog = deferrals::backlog;
    Metric.DEFERRED.gauge(registry, () -> backlog.get().messages());
    Metric.DEFERRED_GROUPS.gauge(registry, () -> backlog.get().groups().size());
    Metric.DEFERRED_LARGEST_GROUP.gauge(registry, () -> backlog.get().largestGroup());
    Metric.DEFERRED_OLDEST.gauge(registry, () -> backlog.get().oldest().toMillis() / 1000.0);
    Metric.HANDLERS_HANGING.gauge(registry, () -> watchdog.hanging().size());
  }

  /** Returns the totals since the worker started. */
  public Summary summary() {
    return new Summary(
        messages.counts(), counters.counts().getOrDefault(Metric.ATTEMPTS, 0L), activity.busy());
  }

  @Override
  public void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {
    activity.settled();
    messages.count(outcome.fate());
    if (outcome.equals(EARLY)) {
      counters.count(Metric.EARLY_ARRIVALS);
    }
    Duration age = Duration.between(raw.bornAt(), Instant.now());
    lagMillis.set(Math.max(0, age.toMillis()));
    endToEndTime.record(age.isNegative() ? Duration.ZERO : age);
    if (!(outcome instanceof Outcome.Duplicate)) { // A full group settles duplicates too.
      loggedFullGroups.remove(raw.messageGroup());
    }
    logUnusual(raw, outcome);
    if (outcome instanceof Outcome.Applied) {
      logMixedGroups(raw);
    }
  }

  private void logMixedGroups(RawMessage applied) {
    if (applied.isGroupedByQueue()) {
      hasAppliedByQueue = true;
    } else {
      hasAppliedByGroup = true;
    }
    if (hasAppliedByQueue && hasAppliedByGroup && loggedMixedGroups.compareAndSet(false, true)) {
      MessageFields.add(LogEvent.MIXED_GROUPS.line(), applied)
          .log(
              spelling.format(
                  "mixed groups: topic={}: only some messages have a message group, and they can "
                      + "overtake the others unnoticed. Set %s to the field with that group",
                  CoreSettings.GROUP_KEY),
              applied.topic());
    }
  }

  private void logUnusual(RawMessage raw, Outcome.Settled outcome) {

    if (outcome.equals(EARLY) && loggedEarly.compareAndSet(false, true)) {
      MessageFields.add(LogEvent.EARLY.line(), raw)
          .log(
              "early: topic={} message_group={} message_id={}: it is held until the missing"
                  + " messages arrive. Check that they were sent, and not applied to another"
                  + " database. If the broker reorders messages, make the consumer group orderly"
                  + " (mqadmin updateSubGroup ... -o true) and restart every worker, because"
                  + " clients read this only at their start",
              raw.topic(),
              raw.messageGroup(),
              raw.messageId());
    }
    if (outcome instanceof Outcome.Skipped
        && outcome.fate() == Fate.STALE
        && staleLimiter.isDue()) {
      MessageFields.add(LogEvent.STALE.line(), raw)
          .log(
              "stale: topic={} message_group={} message_id={}: its sequence number is not higher"
                  + " than the last one of its group, so it is not applied. The inbox keeps its body",
              raw.topic(),
              raw.messageGroup(),
              raw.messageId());
    }
    if (raw.isGroupedByQueue() && loggedGroupedByQueue.compareAndSet(false, true)) {
      MessageFields.add(LogEvent.GROUPED_BY_QUEUE.line(), raw)
          .log(
              "no message group: topic={}: such messages keep the order of their queue. {}",
              raw.topic(),
              QueueGroup.ADVICE.render(spelling));
    }
    if (raw.isUngrouped() && loggedUngrouped.compareAndSet(false, true)) {
      MessageFields.add(LogEvent.UNGROUPED.line(), raw)
          .log(
              spelling.format(
                  "no message group: topic={} message_id={}: such messages are processed without "
                      + "an order. Use %s queue to keep the order of each queue, or name the field that"
                      + " contains the group",
                  CoreSettings.GROUP_KEY),
              raw.topic(),
              raw.messageId());
    }
  }

  @Override
  public void givenUp(
      DecodedMessage message, Fate fate, Reason reason, int attempts, String error) {
    RawMessage raw = message.raw();
    MessageFields.add(LogEvent.GIVEN_UP.line(), message)
        .addKeyValue("fate", fate.label())
        .addKeyValue("attempt", attempts)
        .addKeyValue("error_code", reason.label())
        .log(
            "{}{}: {}: topic={} message_group={} message_id={} event_id={}",
            fate.label(),
            fate.label().equals(reason.label()) ? "" : " (" + reason.label() + ")",
            StoredAdvice.render(Passwords.masked(ErrorText.brief(error)), spelling),
            raw.topic(),
            raw.messageGroup(),
            raw.messageId(),
            message.message().dedupKey().id());
    stackTraces.log(message, StoredAdvice.render(error, spelling));
  }

  private static LoggingEventBuilder group(LoggingEventBuilder line, GroupKey key) {
    return line.addKeyValue("consumer_group", ConsumerNames.groupOf(key.consumerGroup()))
        .addKeyValue("topic", key.topic())
        .addKeyValue("message_group", key.name());
  }

  private static LoggingEventBuilder message(LoggingEventBuilder line, Message message) {
    return line.addKeyValue("topic", message.topic())
        .addKeyValue("message_group", message.messageGroup())
        .addKeyValue("message_id", message.messageId())
        .addKeyValue("source", message.dedupKey().source())
        .addKeyValue("event_id", message.dedupKey().id());
  }

  @Override
  public void groupChanged(GroupKey key, GroupState from, GroupState to, Optional<String> reason) {
    if (to == GroupState.PARKED) {
      parkings.count(Reason.ofLabel(reason.orElse(Reason.BEHIND.label())));
    } else {
      loggedFullGroups.remove(key.name());
    }
    group(LogEvent.GROUP_CHANGED.line(to == GroupState.PARKED ? Level.WARN : Level.INFO), key)
        .addKeyValue("state_before", from.label())
        .addKeyValue("state", to.label())
        .addKeyValue("error_code", reason.orElse(""))
        .log(
            "group {} -> {}: topic={} message_group={}{}",
            from.label(),
            to.label(),
            key.topic(),
            key.name(),
            reason.map(text -> " reason=" + text).orElse(""));
  }

  @Override
  public void groupFull(GroupKey key) {
    counters.count(Metric.GROUP_FULL);
    if (loggedFullGroups.add(key.name())) {
      group(LogEvent.GROUP_FULL.line(), key)
          .log(
              spelling.format(
                  "group full: topic={} message_group={}: it holds as many messages as %s allows."
                      + " Further messages stay in the broker and block their queue until the group is "
                      + "redriven",
                  CoreSettings.MAX_HELD),
              key.topic(),
              key.name());
    }
  }

  @Override
  public void connectionLost(DecodedMessage message, Throwable cause) {
    if (connectionLostLimiter.isDue()) {
      MessageFields.add(LogEvent.CONNECTION_LOST.line(), message)
          .log(
              "connection lost: event_id={}: {}. The message is tried again",
              message.message().dedupKey().id(),
              ErrorText.brief(cause));
    }
  }

  @Override
  public void keepsFailing(DecodedMessage message, int failures, Throwable cause) {
    if (keepsFailingLimiter.isDue()) {
      RawMessage raw = message.raw();
      MessageFields.add(LogEvent.KEEPS_FAILING.line(), message)
          .addKeyValue("count", failures)
          .log(
              "keeps failing: topic={} message_group={} message_id={} event_id={}: it has failed {} times in a"
                  + " row, and is retried without a limit (ops/README.md#messages-are-late): {}",
              raw.topic(),
              raw.messageGroup(),
              raw.messageId(),
              message.message().dedupKey().id(),
              failures,
              Passwords.masked(ErrorText.brief(cause)));
    }
  }

  @Override
  public void internalStatementFailed(Throwable cause) {
    LogEvent.UNDECIDED
        .line()
        .log(
            "a message can be neither applied nor held, and blocks its queue: {}. It is tried"
                + " again with growing pauses. To check the schema and the worker's rights, run:"
                + " worker.jar doctor",
            ErrorText.brief(cause));
  }

  @Override
  public void reordered(Message message, String explanation) {
    counters.count(Metric.REORDERED);
    if (reorderedLimiter.isDue()) {
      message(LogEvent.REORDERED.line(), message)
          .log(
              "reordered: topic={} message_group={} message_id={}: {}. See"
                  + " ops/README.md#messages-were-reordered",
              message.topic(),
              message.messageGroup(),
              message.messageId(),
              explanation);
    }
  }

  @Override
  public void resent(Message message) {
    counters.count(Metric.RESENT);
    if (resentLimiter.isDue()) {
      message(LogEvent.RESENT.line(), message)
          .log(
              "resent: topic={} message_group={} message_id={}: an equal message with the id {}"
                  + " was settled before, so this one is not applied. If these are two events,"
                  + " give each its own id. The metric {} counts them",
              message.topic(),
              message.messageGroup(),
              message.messageId(),
              message.dedupKey().id(),
              Metric.RESENT.prometheusName());
    }
  }

  @Override
  public void duplicateDiffers(Message message, String difference) {
    counters.count(Metric.RESENT);
    counters.count(Metric.DIFFERING_DUPLICATES);
    if (differingLimiter.isDue()) {
      message(LogEvent.DUPLICATE_DIFFERS.line(), message)
          .log(
              spelling.format(
                  "duplicate differs: topic={} message_group={} message_id={}: it is not applied,"
                      + " because a message with the id {} is known, but {}. If these are two events, "
                      + "correct %s, and remove %s id. The metric {} counts them",
                  CoreSettings.DEDUP_KEY, CoreSettings.DEDUP_COMPARE),
              message.topic(),
              message.messageGroup(),
              message.messageId(),
              message.dedupKey().id(),
              difference,
              Metric.DIFFERING_DUPLICATES.prometheusName());
    }
  }

  @Override
  public void duplicateCallbackFailed(Message message, Throwable cause) {
    counters.count(Metric.DUPLICATE_CALLBACK_FAILURES);
    message(LogEvent.RESULT_NOT_GIVEN_BACK.line(), message)
        .log(
            "result not returned: topic={} message_group={} message_id={} event_id={}: the message was"
                + " applied before, but the handler failed when it received the stored result: {}",
            message.topic(),
            message.messageGroup(),
            message.messageId(),
            message.dedupKey().id(),
            ErrorText.brief(cause));
  }

  @Override
  public void effect(Message message, EffectOutcome outcome) {
    effects.count(outcome);
    if (outcome == EffectOutcome.CLAIM_LOST) {
      message(LogEvent.EFFECT_CLAIM_LOST.line(), message)
          .log(
              "effect claim lost: topic={} message_group={} message_id={} event_id={}: the call took longer"
                  + " than its handler declared, and another process took over. The call may have"
                  + " been made twice, with the same idempotency key",
              message.topic(),
              message.messageGroup(),
              message.messageId(),
              message.dedupKey().id());
    }
    if (outcome == EffectOutcome.TAKEN_OVER) {
      message(LogEvent.EFFECT_TAKEN_OVER.line(), message)
          .log(
              spelling.format(
                  "effect taken over: topic={} message_group={} message_id={} event_id={}: its claim ended "
                      + "without a result. The process that made the call died, or the call takes "
                      + "longer than its handler declared. %s decides what happens",
                  CoreSettings.ON_UNKNOWN_EFFECT),
              message.topic(),
              message.messageGroup(),
              message.messageId(),
              message.dedupKey().id());
    }
  }

  @Override
  public void effectDoubtful(Message message, Throwable claim) {
    if (loggedDoubtfulEffect.compareAndSet(false, true)) {
      message(LogEvent.EFFECT_DOUBTFUL.line(), message)
          .log(
              "effect doubtful: topic={} message_group={} message_id={} event_id={}: the handler's {}"
                  + " claims that the call had no effect, but its cause is a timeout. If the service got"
                  + " the request, a retry or redrive repeats its effect. Throw UnknownOutcomeException"
                  + " for a missing answer: see worker/docs/handlers.md#effects",
              message.topic(),
              message.messageGroup(),
              message.messageId(),
              message.dedupKey().id(),
              claim.getClass().getSimpleName());
    }
  }

  @Override
  public void failed(FailureClassifier.Kind kind, Throwable cause) {
    failedAttempts.count(kind);
  }

  @Override
  public void shared(boolean committed) {
    sharedTransactions.count(committed);
  }

  @Override
  public void handlerStarted() {
    counters.count(Metric.ATTEMPTS);
  }

  @Override
  public void handlerEnded(Duration duration) {
    handlerTime.record(duration);
  }

  @Override
  public void deferred(int messages) {
    counters.count(Metric.DEFERRALS, messages);
  }

  @Override
  public void deferralRefused(GroupKey key, String reason) {
    counters.count(Metric.DEFERRALS_REFUSED);
    if (refusalLimiter.isDue()) {
      LogEvent.DEFERRAL_REFUSED
          .line()
          .addKeyValue("topic", key.topic())
          .addKeyValue("message_group", key.name())
          .log(
              "cannot defer: topic={} message_group={}: {}. Other groups of its queue wait",
              key.topic(),
              key.name(),
              StoredAdvice.render(Passwords.masked(reason), spelling));
    }
  }

  @Override
  public void waitsForLock(DecodedMessage message, Throwable cause) {
    RawMessage raw = message.raw();
    if (lockWaitLimiter.isDue()) {
      MessageFields.add(LogEvent.LOCK_WAIT.line(), message)
          .log(
              "lock wait: topic={} message_group={} message_id={} event_id={}: the handler keeps waiting for the"
                  + " database: {}. The likely cause is a second transaction of the handler, such as"
                  + " REQUIRES_NEW, on a row that the first has written. Otherwise, look for another"
                  + " open transaction or a slow statement",
              raw.topic(),
              raw.messageGroup(),
              raw.messageId(),
              message.message().dedupKey().id(),
              Passwords.masked(ErrorText.brief(cause)));
      stackTraces.log(message, ErrorText.of(cause));
    }
  }

  @Override
  public void handlerHangs(DecodedMessage message, Throwable stack) {
    RawMessage raw = message.raw();
    MessageFields.add(LogEvent.HANDLER_HANGS.line(), message)
        .setCause(stack)
        .log(
            spelling.format(
                "handler hangs: topic={} message_group={} message_id={} event_id={}: {}. The attempt fails after %s",
                CoreSettings.HANDLER_TIMEOUT),
            raw.topic(),
            raw.messageGroup(),
            raw.messageId(),
            message.message().dedupKey().id(),
            stack.getMessage());
  }
}
