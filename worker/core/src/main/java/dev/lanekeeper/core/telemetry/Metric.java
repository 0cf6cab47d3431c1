package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.core.config.CoreSettings;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Every metric of a worker, as worker/reference.md lists it. No label contains a message group, an
 * id or an error text, so the number of series does not depend on the messages.
 */
public enum Metric {
  MESSAGES(Type.COUNTER, "messages", "messages whose result was committed", "fate"),
  ATTEMPTS(Type.COUNTER, "attempts", "runs of the handler"),
  ATTEMPTS_FAILED(
      Type.COUNTER,
      "attempts.failed",
      "runs that did not end in a commit: `failed`, `rejected`, `environment`",
      "kind"),
  SHARED_TRANSACTIONS(
      Type.COUNTER,
      "shared.transactions",
      "batches, `committed` or `undone`; after the latter, the messages are retried in smaller ones",
      "result"),
  HANDLER(Type.HISTOGRAM, "handler", "how long the handler took"),
  END_TO_END(
      Type.HISTOGRAM,
      "end.to.end",
      "time from the creation of a message to the commit of its result"),
  LAG(Type.SECONDS, "lag", "age of the last message when its result was committed"),
  UNFINISHED_OLDEST(
      Type.SECONDS,
      "unfinished.oldest",
      "age of the oldest unfinished message: in the broker, deferred, unordered, or held in a group"
          + " that is neither parked nor paused; NaN if none is known and the broker cannot be read"),
  LANES(Type.GAUGE, "lanes", "message groups with a message in this worker"),
  LANES_BUSY(Type.GAUGE, "lanes.busy", "threads that are processing"),
  HANDLERS_HANGING(
      Type.GAUGE,
      "handlers.hanging",
      "handlers that have run for a minute or past their timeout, and have not returned"),
  DEFERRALS(
      Type.COUNTER,
      "deferrals",
      "messages that were stored and acknowledged before they were settled"),
  DEFERRALS_REFUSED(Type.COUNTER, "deferrals.refused", "attempts to defer that a limit prevented"),
  DEFERRED(
      Type.GAUGE,
      "deferred",
      "deferred messages of the consumer group, which the backlog does not include"),
  DEFERRED_GROUPS(Type.GAUGE, "deferred.groups", "groups with deferred messages"),
  DEFERRED_LARGEST_GROUP(
      Type.GAUGE, "deferred.largest.group", "deferred messages of the hottest group"),
  DEFERRED_OLDEST(
      Type.SECONDS, "deferred.oldest", "time since the oldest deferred message was received"),
  RECEIVED(Type.COUNTER, "received", "messages that the broker delivered"),
  RECEIVE_FAILURES(Type.COUNTER, "receive.failures", "receives that failed"),
  UNORDERED_DELIVERIES(
      Type.COUNTER,
      "unordered.deliveries",
      "messages that the broker delivered without locking their queue"),
  UNORDERED_STORED(
      Type.GAUGE, "unordered.stored", "unordered deliveries that wait in the database"),
  RECEIVE_IDLE(Type.SECONDS, "receive.idle", "time since a receive returned, empty or not"),
  ACKNOWLEDGEMENTS(
      Type.COUNTER,
      "acknowledgements",
      "`accepted` or `refused` by the broker, or `late`: after the end of the lease",
      "result"),
  LEASE_EXTENSIONS(
      Type.COUNTER, "lease.extensions", "`accepted` or `refused` by the broker", "result"),
  LEASES_LOST(
      Type.COUNTER, "leases.lost", "leases that ended before their message was acknowledged"),
  OUTAGE(
      Type.GAUGE,
      "outage",
      "1 during an outage: `settling` (the database, or a service that the handler needs) or"
          + " `receiving` (the broker)",
      "side"),
  FAILING(Type.GAUGE, "failing", "1 while many groups fail in this worker, and none succeeds"),
  PAUSED(
      Type.GAUGE,
      "paused",
      "1 while an operator has paused the consumer group, or the worker waits for others with different rules; `lanekeeper_outage` is 0 then"),
  DATABASE_RESTORED(
      Type.GAUGE,
      "database.restored",
      "1 while the database has lost commits that are neither rewound nor accepted"),
  COMMIT_LOSSES(
      Type.COUNTER, "commit.losses", "restores and failovers in which the database lost commits"),
  QUEUE_TRUNCATIONS(
      Type.COUNTER,
      "queue.truncations",
      "times that a broker had lost the last messages of a queue; needs a NameServer"),
  BACKLOG(
      Type.GAUGE,
      "backlog",
      "with `"
          + CoreSettings.NAME_SERVER
          + "`: messages that are not acknowledged yet; NaN unless all queues"
          + " could be read",
      "consumer_group",
      "topic"),
  BACKLOG_RETRY(
      Type.GAUGE,
      "backlog.retry",
      "with `" + CoreSettings.NAME_SERVER + "`: the part of the backlog that is in the retry topic",
      "consumer_group",
      "topic"),
  BROKER_DEAD_LETTERS(
      Type.GAUGE,
      "broker.dead.letters",
      "with `" + CoreSettings.NAME_SERVER + "`: messages that RocketMQ has moved to `%DLQ%GROUP`",
      "consumer_group",
      "topic"),
  BACKLOG_OLDEST(
      Type.SECONDS,
      "backlog.oldest",
      "with `" + CoreSettings.NAME_SERVER + "`: age of the oldest message that is not acknowledged",
      "consumer_group",
      "topic"),
  BROKERS_MISSING(
      Type.GAUGE,
      "brokers.missing",
      "brokers that have left the topic's route and are not retired"),
  QUEUES_BLOCKED(
      Type.GAUGE,
      "queues.blocked",
      "with `" + CoreSettings.NAME_SERVER + "`: blocked queues",
      "consumer_group",
      "topic"),
  QUEUES_UNREAD(
      Type.GAUGE, "queues.unread", "queues that producers write to, and no consumer reads"),
  GROUPS(Type.GAUGE, "groups", "groups that are `waiting`, `parked` or `paused`", "state"),
  HELD(Type.GAUGE, "held", "held messages"),
  HELD_OLDEST(Type.SECONDS, "held.oldest", "time since the oldest held message was held"),
  DEAD_LETTERS(Type.GAUGE, "dead.letters", "dead letters"),
  PARKINGS(
      Type.COUNTER,
      "parkings",
      "groups that were parked: `attempts`, `rejected`, `conflict`, `misrouted`, `gap`,"
          + " `reordered`, `unknown effect`, `partly applied`",
      "reason"),
  RESENT(
      Type.COUNTER,
      "resent",
      "duplicates that the producer sent again, or different events with the same id"),
  DIFFERING_DUPLICATES(
      Type.COUNTER,
      "differing.duplicates",
      "messages that were dropped as duplicates by their id, although their content differed"),
  REORDERED(
      Type.COUNTER,
      "reordered",
      "messages without a sequence number that a later one has overtaken in another queue"),
  EARLY_ARRIVALS(Type.COUNTER, "early.arrivals", "messages that came before their predecessors"),
  REDRIVEN(Type.GAUGE, "redriven", "messages in the recorded redrives, including automatic ones"),
  REDRIVES_EXHAUSTED(
      Type.GAUGE,
      "redrives.exhausted",
      "groups that are still parked after the last redrive of `"
          + CoreSettings.REDRIVE_AFTER
          + "`"),
  GROUP_FULL(
      Type.COUNTER, "group.full", "messages left with the broker because their group is full"),
  HANDED_BACK(Type.COUNTER, "handed.back", "messages that were returned to the broker"),
  INBOX_BYTES(
      Type.GAUGE,
      "inbox.bytes",
      "size of the table `inbox` with its indexes; on H2, of the database file"),
  INBOX_PURGED(
      Type.COUNTER, "inbox.purged", "inbox rows of applied messages that were removed by age"),
  GROUPS_PURGED(Type.COUNTER, "groups.purged", "ended and idle groups that were removed by age"),
  PURGE_LAG(
      Type.SECONDS, "purge.lag", "how long ago the oldest row that is still stored has expired"),
  EFFECTS_PURGED(
      Type.COUNTER,
      "effects.purged",
      "records of effects outside the database that were removed by age"),
  EFFECTS(
      Type.COUNTER,
      "effects",
      "results of calls outside the database: `happened`, `did not happen`, `unknown`, `claim"
          + " lost`, `taken over`, `called again`",
      "outcome"),
  DUPLICATE_CALLBACK_FAILURES(
      Type.COUNTER,
      "results.not.given.back",
      "stored results with which the handler failed when their message came again"),
  OUTBOX_UNSENT(Type.GAUGE, "outbox.unsent", "unsent messages in the database's outbox"),
  OUTBOX_OLDEST(Type.SECONDS, "outbox.oldest", "time since the oldest unsent message was written"),
  OUTBOX_FAILED_SENDS(
      Type.GAUGE,
      "outbox.failed.sends",
      "sends of any relay that failed after their retries; 0 again once the waiting messages are sent"),
  BUILD_INFO(
      Type.GAUGE,
      "build.info",
      "always 1; the labels show the version and the mode",
      "mode",
      "version");

  /** A metric type, with its name and suffix in Prometheus. */
  private enum Type {
    COUNTER("counter", "_total"),
    GAUGE("gauge", ""),
    SECONDS("gauge", "_seconds"),
    HISTOGRAM("histogram", "_seconds");

    private final String label;
    private final String suffix;

    Type(String label, String suffix) {
      this.label = label;
      this.suffix = suffix;
    }
  }

  private static final List<Duration> BUCKETS =
      List.of(
          Duration.ofMillis(1),
          Duration.ofMillis(2),
          Duration.ofMillis(5),
          Duration.ofMillis(10),
          Duration.ofMillis(25),
          Duration.ofMillis(50),
          Duration.ofMillis(100),
          Duration.ofMillis(250),
          Duration.ofMillis(500),
          Duration.ofSeconds(1),
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(5));

  private final Type type;
  private final String meter;
  private final String meaning;
  private final List<String> labels;

  Metric(Type type, String name, String meaning, String... labels) {
    this.type = type;
    this.meter = "lanekeeper." + name;
    this.meaning = meaning;
    this.labels = List.of(labels);
  }

  /** Returns the metric's name in Prometheus. */
  public String prometheusName() {
    return meter.replace('.', '_') + type.suffix;
  }

  /** Returns {@code counter}, {@code gauge} or {@code histogram}. */
  public String type() {
    return type.label;
  }

  /** Returns the label names, in order. */
  public List<String> labels() {
    return labels;
  }

  /** Returns the metric's description. */
  public String meaning() {
    return meaning;
  }

  /** Registers a counter with the given values of {@link #labels}. */
  Counter counter(MeterRegistry registry, String... values) {
    return Counter.builder(meter).description(meaning).tags(tags(values)).register(registry);
  }

  /** Registers a gauge with the given values of {@link #labels}. */
  public Gauge gauge(MeterRegistry registry, Supplier<Number> value, String... values) {
    return Gauge.builder(meter, value)
        .description(meaning)
        .baseUnit(type == Type.SECONDS ? "seconds" : null)
        .tags(tags(values))
        .register(registry);
  }

  /** Registers a histogram. */
  Timer timer(MeterRegistry registry) {
    return Timer.builder(meter)
        .description(meaning)
        .serviceLevelObjectives(BUCKETS.toArray(Duration[]::new))
        .register(registry);
  }

  private String[] tags(String... values) {
    if (values.length != labels.size()) {
      throw new IllegalArgumentException(this + " has the labels " + labels);
    }
    String[] tags = new String[2 * values.length];
    for (int i = 0; i < values.length; i++) {
      tags[2 * i] = labels.get(i);
      tags[2 * i + 1] = values[i];
    }
    return tags;
  }
}
