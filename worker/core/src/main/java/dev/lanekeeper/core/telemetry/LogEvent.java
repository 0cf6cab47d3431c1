package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.config.CoreSettings;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** The named events in a worker's log, as listed in worker/reference.md. Names never change. */
public enum LogEvent {
  RECEIVING(Level.INFO, "the worker starts to receive messages"),
  LOCAL_DELIVERY(
      Level.WARN, "an application's outbox delivers to its own consumers, without a broker"),
  STOPPING(Level.INFO, "the worker was idle for `" + CommandOption.UNTIL_IDLE + "`, and stops"),
  CUT_OFF(
      Level.WARN,
      "`" + CoreSettings.DRAIN_TIMEOUT + "` is over; unfinished messages roll back and come again"),
  GIVEN_UP(
      Level.WARN,
      "a message became the head of a parked group, or a dead letter; `error_code` says why"),
  STACK_TRACE(
      Level.WARN, "the stack trace of a message that was given up; logged once for equal traces"),
  EARLY(Level.WARN, "a message came before its predecessors; logged for the first one only"),
  UNGROUPED(
      Level.WARN, "messages without a message group are processed without an order; logged once"),
  GROUPED_BY_QUEUE(
      Level.INFO, "messages without a message group keep the order of their queue; logged once"),
  STALE(
      Level.INFO,
      "an event was not applied, because a newer one came first; at most once a minute"),
  RULE_CHANGED(Level.WARN, "the worker starts with another `rule` than the database had recorded"),
  RULES_DIFFER(
      Level.WARN,
      "the worker waits, because a live worker has another topic, another handler or other rules"),
  FINISHING_DEFERRED(
      Level.WARN,
      "the worker receives only after the deferred messages of an earlier group key or topic"),
  RULES_AGREE(Level.INFO, "the workers with other rules are gone, so this one receives"),
  HANDLERS_DIFFER(
      Level.WARN,
      "live workers of the consumer group have different handlers, or different builds of one"),
  WORKER_GONE(Level.WARN, "another worker has stopped reporting, and its work is taken over"),
  WORKER_RETURNED(Level.WARN, "this worker was declared gone, and has joined again"),
  TAGS_FILTERED(Level.WARN, "`" + CoreSettings.TAGS + "` can leave gaps in consecutive sequences"),
  RESENT(
      Level.INFO,
      "a producer sent a message again, or used an id for several events; at most once a minute"),
  DUPLICATE_DIFFERS(
      Level.WARN, "a message with other content was dropped as a duplicate; at most once a minute"),
  MIXED_GROUPS(
      Level.WARN, "only some messages have a group, so they can overtake the others; logged once"),
  REORDERED(
      Level.ERROR,
      "a later message from another queue has overtaken this one; at most once a minute"),
  SECOND_TOPIC(Level.WARN, "the consumer group has processed another topic before"),
  GROUP_CHANGED(
      Level.INFO,
      "the state of a group changed from `state_before` to `state`; a warning for `parked`"),
  GROUP_FULL(
      Level.ERROR,
      "a group holds as many messages as `"
          + CoreSettings.MAX_HELD
          + "` allows; logged each time that it fills"),
  DEFERRAL_REFUSED(
      Level.WARN,
      "messages block their queue because they cannot be deferred; logged at most once a minute"),
  FAILING_BEGAN(
      Level.ERROR,
      "many groups fail in this worker, and none succeeds; the line has the most common error"),
  FAILING_ENDED(
      Level.INFO,
      "the failing worker has applied a message, or none of its failed groups is still failing or parked"),
  HANDLER_HANGS(
      Level.ERROR,
      "a handler has run for a minute or past its timeout; the line has its stack trace"),
  LOCK_WAIT(
      Level.WARN,
      "a handler keeps waiting for the database, probably for a lock; at most once a minute"),
  KEEPS_FAILING(
      Level.WARN,
      "a message has failed `count` times in a row without using an attempt; from the fifth failure, at most once a minute, and not during an outage"),
  UNDECIDED(Level.ERROR, "a message can be neither applied nor held; logged once for each message"),
  CONNECTION_LOST(
      Level.WARN,
      "a message lost its connection while the database answers; once a minute at most"),
  RESULT_NOT_GIVEN_BACK(
      Level.WARN, "the handler failed when it received the stored result of a duplicate"),
  EFFECT_CLAIM_LOST(
      Level.WARN, "a call outside the database took longer than its claim: it may be made twice"),
  EFFECT_DOUBTFUL(
      Level.WARN,
      "a call that must not be repeated timed out, but its handler claims no effect; logged once"),
  EFFECT_TAKEN_OVER(
      Level.WARN,
      "a call outside the database ended with an unknown result; `"
          + CoreSettings.ON_UNKNOWN_EFFECT
          + "` decides"),
  UNTYPED_JSON(
      Level.WARN, "the HTTP handler posts a JSON body as `application/octet-stream`; logged once"),
  OUTAGE_BEGAN(Level.WARN, "an outage began; `side` is `settling` or `receiving`"),
  OUTAGE_ENDED(Level.INFO, "the outage ended after `seconds`"),
  CONSUMER_PAUSED(Level.INFO, "an operator paused the consumer group"),
  CONSUMER_RESUMED(Level.INFO, "the pause of the consumer group is over"),
  DATABASE_RESTORED(
      Level.ERROR,
      "messages are missing for the `cause` shown, so the consumer group is paused; offsets must return to `reset_to`"),
  TOPIC_RECREATED(
      Level.WARN, "the topic's offsets have started again; nothing is lost in the database"),
  QUEUE_TRUNCATED(
      Level.ERROR,
      "the broker has lost the last messages of `queue`; pull mode goes back, and the other modes pause for a `rewind`"),
  STOPPED_WITH_DEFERRED(
      Level.INFO,
      "the worker has stopped, and its consumer group had `count` deferred messages at the last count"),
  MESSAGES_LEFT(
      Level.WARN,
      "a worker in pull mode stops, and a listener without Lanekeeper would overtake `count` stored messages"),
  REWOUND(Level.WARN, "the worker has rewound `count` messages after lost commits"),
  REWIND_FAILED(
      Level.ERROR, "the automatic rewind failed, and is tried again unless messages are deleted"),
  RECEIVE_FAILED(Level.WARN, "`count` receive calls failed; at most once a minute"),
  UNORDERED_DELIVERY(
      Level.WARN, "the broker delivered `count` messages unordered; at most once a minute"),
  UNORDERED_NOT_STORED(
      Level.ERROR, "an unordered delivery cannot be stored yet; at most once a minute"),
  ORDER_LOST(
      Level.ERROR, "the order of `queue` cannot be restored, so the consumer group is paused"),
  KEEPING(
      Level.WARN,
      "the worker keeps a shipment that has few deliveries left, and receives no more; at most once a minute"),
  BROKER_DEAD_LETTERS(
      Level.ERROR, "RocketMQ has moved messages to `%DLQ%GROUP`, where no worker reads them"),
  BROKER_MISSING(Level.ERROR, "`broker` has served the topic before, and has left its route"),
  BROKER_RETURNED(Level.INFO, "the missing `broker` serves the topic again"),
  BROKER_RETIRED(Level.INFO, "an operator has retired the missing `broker`"),
  QUEUES_UNREAD(
      Level.WARN,
      "producers write to `count` queues that no consumer reads; logged when that number changes"),
  QUEUE_BLOCKED(Level.WARN, "a queue is blocked"),
  QUEUE_MOVES(Level.INFO, "a blocked queue continues");

  private static final Logger log = LoggerFactory.getLogger("dev.lanekeeper.events");

  /** The field that carries an event's name. */
  static final String FIELD = "event";

  /** The field that carries the trace ID of the message being logged. */
  static final String TRACE_ID = "trace_id";

  private final Level level;
  private final String meaning;

  LogEvent(Level level, String meaning) {
    this.level = level;
    this.meaning = meaning;
  }

  /** Returns the event's name in the log. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the default log level. */
  public Level level() {
    return level;
  }

  /** Returns the description for the reference page. */
  public String meaning() {
    return meaning;
  }

  /** Returns a builder for a log entry of this event at its default level. */
  public LoggingEventBuilder line() {
    return line(level);
  }

  LoggingEventBuilder line(Level other) {
    LoggingEventBuilder line = log.atLevel(other).addKeyValue(FIELD, label());
    SpanContext span = Span.current().getSpanContext();
    return span.isValid() ? line.addKeyValue(TRACE_ID, span.getTraceId()) : line;
  }
}
