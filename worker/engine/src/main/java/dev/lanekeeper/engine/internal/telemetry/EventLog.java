package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.message.QueueGroup;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.ProcessListener;
import dev.lanekeeper.engine.internal.process.effect.EffectOutcome;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.Reason;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs failures, state changes of groups and other unusual events. Successful messages are not
 * logged. Thread-safe.
 */
public final class EventLog implements ProcessListener {
  private static final Outcome.Settled EARLY = new Outcome.Held(Reason.EARLY);

  private final UnaryOperator<String> settingNames;
  private final StackTraceLog stackTraces = new StackTraceLog();
  private final AtomicBoolean loggedEarly = new AtomicBoolean();
  private final AtomicBoolean loggedUngrouped = new AtomicBoolean();
  private final AtomicBoolean loggedGroupedByQueue = new AtomicBoolean();
  private final RateLimiter staleLimiter = atMostOnceAMinute();
  private final RateLimiter reorderedLimiter = atMostOnceAMinute();
  private final RateLimiter resentLimiter = atMostOnceAMinute();
  private final RateLimiter connectionLostLimiter = atMostOnceAMinute();
  private final Set<GroupKey> loggedFullGroups = ConcurrentHashMap.newKeySet();

  /**
   * Creates the log.
   *
   * @param settingNames replaces command-line options in a log message, such as {@code --max-held},
   *     with the names of these settings in the embedding application
   */
  public EventLog(UnaryOperator<String> settingNames) {
    this.settingNames = settingNames;
  }

  @Override
  public void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {

    if (outcome.equals(EARLY) && loggedEarly.compareAndSet(false, true)) {
      MessageFields.add(LogEvent.EARLY.line(), raw)
          .log(
              "early: topic={} message_group={} message_id={}: it is held until the missing"
                  + " messages arrive. If this happens again, make the consumer group orderly"
                  + " (mqadmin updateSubGroup ... -o true) and restart every worker, because"
                  + " clients read this only at their start",
              raw.topic(),
              raw.messageGroup(),
              raw.messageId());
    }
    if (outcome instanceof Outcome.Skipped
        && outcome.fate() == Fate.STALE
        && staleLimiter.acquirePermission()) {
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
              settingNames.apply(QueueGroup.ADVICE));
    }
    if (raw.isUngrouped() && loggedUngrouped.compareAndSet(false, true)) {
      MessageFields.add(LogEvent.UNGROUPED.line(), raw)
          .log(
              settingNames.apply(
                  "no message group: topic={} message_id={}: such messages are processed without an"
                      + " order. Use --group-key queue to keep the order of each queue, or name the"
                      + " field that contains the group"),
              raw.topic(),
              raw.messageId());
    }
  }

  static RateLimiter atMostOnceAMinute() {
    return RateLimiter.of(
        "resent",
        RateLimiterConfig.custom()
            .limitForPeriod(1)
            .limitRefreshPeriod(Duration.ofMinutes(1))
            .timeoutDuration(Duration.ZERO)
            .build());
  }

  @Override
  public void givenUp(RawMessage raw, Fate fate, Reason reason, int attempts, String error) {
    MessageFields.add(LogEvent.GIVEN_UP.line(), raw)
        .addKeyValue("fate", fate.label())
        .addKeyValue("attempt", attempts)
        .addKeyValue("error_code", reason.label())
        .log(
            "{}{}: {}: topic={} message_group={} message_id={}",
            fate.label(),
            fate.label().equals(reason.label()) ? "" : " (" + reason.label() + ")",
            settingNames.apply(Passwords.masked(ErrorText.brief(error))),
            raw.topic(),
            raw.messageGroup(),
            raw.messageId());
    stackTraces.log(raw, error);
  }

  private static LoggingEventBuilder group(LoggingEventBuilder line, GroupKey key) {
    return line.addKeyValue("consumer_group", key.consumerGroup())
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
    if (loggedFullGroups.add(key)) {
      group(LogEvent.GROUP_FULL.line(), key)
          .log(
              settingNames.apply(
                  "group full: topic={} message_group={}: it holds as many messages as --max-held"
                      + " allows. Further messages stay in the broker and block their queue until the"
                      + " group is redriven"),
              key.topic(),
              key.name());
    }
  }

  @Override
  public void connectionLost(RawMessage raw, Throwable cause) {
    if (connectionLostLimiter.acquirePermission()) {
      MessageFields.add(LogEvent.CONNECTION_LOST.line(), raw)
          .log("connection lost: {}. The message is tried again", ErrorText.brief(cause));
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
    if (reorderedLimiter.acquirePermission()) {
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
    if (resentLimiter.acquirePermission()) {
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
  public void duplicateCallbackFailed(Message message, Throwable cause) {
    message(LogEvent.RESULT_NOT_GIVEN_BACK.line(), message)
        .log(
            "result not returned: topic={} message_group={} message_id={}: the message was"
                + " applied before, but the handler failed when it received the stored result: {}",
            message.topic(),
            message.messageGroup(),
            message.messageId(),
            ErrorText.brief(cause));
  }

  @Override
  public void effect(Message message, EffectOutcome outcome) {
    if (outcome == EffectOutcome.CLAIM_LOST) {
      message(LogEvent.EFFECT_CLAIM_LOST.line(), message)
          .log(
              "effect claim lost: topic={} message_group={} message_id={}: the call took longer"
                  + " than its handler declared, and another process took over. The call may have"
                  + " been made twice, with the same idempotency key",
              message.topic(),
              message.messageGroup(),
              message.messageId());
    }
    if (outcome == EffectOutcome.TAKEN_OVER) {
      message(LogEvent.EFFECT_TAKEN_OVER.line(), message)
          .log(
              settingNames.apply(
                  "effect taken over: topic={} message_group={} message_id={}: its claim ended"
                      + " without a result. The process that made the call died, or the call takes"
                      + " longer than its handler declared. --on-unknown-effect decides what happens"),
              message.topic(),
              message.messageGroup(),
              message.messageId());
    }
  }
}
