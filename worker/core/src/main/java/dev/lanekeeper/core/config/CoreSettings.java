package dev.lanekeeper.core.config;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.common.settings.Range;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.ValueType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Declares the settings of a consumer. Each joins one list, and a command takes the lists that it
 * needs. The help shows them in this order. Immutable.
 */
public final class CoreSettings {

  /** The default in {@code worker.jar}. In an application, it depends on the pool. */
  public static final int DEFAULT_CONCURRENCY = 16;

  private static final int MAX_THREADS = 1024;

  private static final List<Setting<?>> RECEIVING = new ArrayList<>();
  private static final List<Setting<?>> PROCESSING = new ArrayList<>();
  private static final List<Setting<?>> STORAGE = new ArrayList<>();
  private static final List<Setting<?>> LIFECYCLE = new ArrayList<>();

  public static final Setting<Integer> CONCURRENCY =
      add(
          RECEIVING,
          Setting.of("concurrency", ValueType.COUNT)
              .programDefault(Integer.toString(DEFAULT_CONCURRENCY))
              .range(Range.between(1, MAX_THREADS))
              .applicationHelp(
                  "How many messages a listener handles at once. By default, all listeners share half of the pool.")
              .help(
                  Section.CONSUMER_GROUP,
                  "How many message groups to process at the same time. Increase it for handlers that wait for other services. With the embedded H2, only one transaction runs at a time."));

  public static final Setting<String> DEFER_AFTER =
      add(
          RECEIVING,
          Setting.of("defer-after", ValueType.text("DURATION|off"))
              .byDefault("50ms")
              .help(
                  Section.PROCESSING,
                  "How long a message may block its queue while handlers are idle. It is then stored in the database and acknowledged, and its group continues from there. With off, a slow group delays its whole queue."));

  public static final Setting<Double> MAX_RATE =
      add(
          RECEIVING,
          Setting.of("max-rate", ValueType.DECIMAL)
              .defaultInWords("no limit")
              .range(new Range<>("at least 0.001", rate -> rate >= 0.001))
              .help(
                  Section.PROCESSING,
                  "How many messages this worker starts per second at most, including retries. Use it to protect a service that the handler calls."));

  public static final Setting<Duration> HANDLER_TIMEOUT =
      add(
          RECEIVING,
          Setting.of("handler-timeout", ValueType.DURATION)
              .byDefault("10m")
              .range(new Range<>("at least 1s", time -> time.toSeconds() >= 1))
              .help(
                  Section.PROCESSING,
                  "How long a handler may run before its attempt fails. A call to another service may take as long as its handler declares."));

  public static final Setting<Integer> MAX_DEFERRED =
      add(
          RECEIVING,
          Setting.of("max-deferred", ValueType.COUNT)
              .byDefault("1000")
              .range(Range.atLeast(1))
              .help(
                  Section.RARE,
                  "How many deferred messages one message group may have. Further messages stay in the broker and block their queue. All groups together may have 20 times as many, and 1 GB."));

  public static final Setting<Mode> MODE =
      add(
          RECEIVING,
          Setting.of("mode", ValueType.choice(Mode.class, "MODE"))
              .byDefault("simple")
              .applicationHelp(
                  "How to receive messages: simple, push or pull. Simple and push need a RocketMQ proxy. Pull is the default if the service has lanekeeper-pull, rocketmq.name-server and no {endpoints}.")
              .help(
                  Section.CONSUMER_GROUP,
                  "How to receive messages: simple, push or pull. Simple and push need a RocketMQ proxy. Pull needs only {name-server}."));

  public static final Setting<Duration> INVISIBLE_TIME =
      add(
          RECEIVING,
          Setting.of("invisible-time", ValueType.DURATION)
              .byDefault("10s")
              .range(Range.between("10s", "12h"))
              .help(
                  Section.CONSUMER_GROUP,
                  "How long the broker reserves a message for this worker in simple and push mode, from 10s to 12h. The worker extends the time while it processes the message. After a crash, other workers wait until the time is over."));

  public static final Setting<Integer> RECEIVE_BATCH =
      add(
          RECEIVING,
          Setting.of("receive-batch", ValueType.COUNT)
              .defaultInWords(
                  "as many as the worker can soon process; in push mode, as many as arrive within a second; 256 in pull mode")
              .help(
                  Section.CONSUMER_GROUP,
                  "How many messages to receive at once in simple and push mode, from 1 to 32. Use 1 for messages of several megabytes, because the worker keeps that many of each queue in memory. In pull mode, how many messages of a queue are processed at once, from 1 to 1024."));

  public static final Setting<Duration> RECEIVE_LINGER =
      add(
          RECEIVING,
          Setting.of(
                  "receive-linger",
                  new ValueType<>(
                      Duration.class,
                      "DURATION",
                      text -> text.equals("0") ? Duration.ZERO : Durations.parse(text)))
              .byDefault(ReceiveLinger.Intervals.DEFAULT.usual().toMillis() + "ms")
              .range(Range.between("0ms", "100ms"))
              .help(
                  Section.CONSUMER_GROUP,
                  "The longest time for which messages gather before a receive in simple and push mode, up to 100ms. Use 0 for the lowest latency, which costs processor time. Unless it is set, messages gather for up to 50ms while the worker falls behind on saturated processors."));

  public static final Setting<Endpoints> NAME_SERVER =
      add(RECEIVING, ConnectionSettings.NAME_SERVER);

  public static final Setting<String> NAMESPACE_V2 =
      add(
          RECEIVING,
          Setting.of("namespace-v2", ValueType.text("NAME"))
              .defaultInWords("none")
              .help(
                  Section.RARE,
                  "The namespaceV2 of RocketMQ's classic client, which some hosted services need in pull mode. It is sent with each request, and changes no names."));

  public static final Setting<StartFrom> START_FROM =
      add(
          RECEIVING,
          Setting.of("start-from", ValueType.choice(StartFrom.class, "POSITION"))
              .byDefault("first")
              .help(
                  Section.RARE,
                  "Where a consumer group starts that the database does not know: first, end or current. With first, workers apply nothing unless they get each queue from its first message. With end, they skip the messages of a group without offsets; this needs {name-server}. With current, they accept the broker's offsets, as in a takeover; this is the default of a non-transactional listener."));

  public static final Setting<OnLostCommits> ON_LOST_COMMITS =
      add(
          RECEIVING,
          Setting.of("on-lost-commits", ValueType.choice(OnLostCommits.class, "RECOVERY"))
              .byDefault("pause")
              .help(
                  Section.CONSUMER_GROUP,
                  "What to do if the database has lost commits in a restore or a failover: pause or rewind. With pause, the consumer group waits for an operator. With rewind, the workers receive the lost messages again and continue; this needs {name-server}."));

  public static final Setting<String> TAGS =
      add(
          RECEIVING,
          Setting.of("tags", ValueType.text("TAGS"))
              .defaultInWords("all tags")
              .help(
                  Section.RARE,
                  "The tags that the broker delivers, separated by commas. Other messages leave gaps in consecutive sequences, so use {ignore-types} for those."));

  public static final Setting<String> SQL_FILTER =
      add(
          RECEIVING,
          Setting.of("sql-filter", ValueType.text("CONDITION"))
              .defaultInWords("no filter")
              .help(
                  Section.RARE,
                  "An SQL92 condition on the properties of the messages that the broker delivers, such as \"region = 'eu'\". It replaces {tags}, and leaves the same gaps. The brokers need enablePropertyFilter=true."));

  public static final Setting<Integer> RECEIVE_LOOPS =
      add(
          RECEIVING,
          Setting.of("receive-loops", ValueType.COUNT)
              .defaultInWords("the value of {concurrency}, at most 32")
              .range(Range.between(1, MAX_THREADS))
              .help(
                  Section.RARE,
                  "The most receive loops to run in simple mode. A worker runs at most one loop per queue."));

  public static final Setting<Integer> MAX_ATTEMPTS =
      add(
          PROCESSING,
          Setting.of("max-attempts", ValueType.COUNT)
              .byDefault("5")
              .applicationHelp(
                  "How many times to run the handler for one message. Attempts are counted across restarts. The first two attempts that crash a worker may not count.")
              .help(
                  Section.FAILURES,
                  "How many times to run the handler for one message. Attempts are counted across restarts. The first two attempts that crash a worker may not count. If 'http' is the only handler, the default is 12."));

  public static final Setting<OnExhausted> ON_EXHAUSTED =
      add(
          PROCESSING,
          Setting.of("on-exhausted", ValueType.choice(OnExhausted.class, "POLICY"))
              .byDefault("park")
              .help(
                  Section.FAILURES,
                  "What to do with a message that has used all its attempts or can never succeed: park or skip. With park, its message group waits for an operator. With skip, the message becomes a dead letter and its group continues, so use skip only if order does not matter."));

  public static final Setting<OnReordered> ON_REORDERED =
      add(
          PROCESSING,
          Setting.of("on-reordered", ValueType.choice(OnReordered.class, "REACTION"))
              .byDefault("park")
              .help(
                  Section.RARE,
                  "What to do with a message without a sequence number that a later one has overtaken in another queue, as after a broker failure: apply or park. Both report it. With park, its message group waits for an operator."));

  public static final Setting<Duration> GAP_TIMEOUT =
      add(
          PROCESSING,
          Setting.of("gap-timeout", ValueType.DURATION)
              .byDefault("10m")
              .help(
                  Section.FAILURES,
                  "How long a message group waits for a missing sequence number before it is parked. Only the time during which a worker receives messages, and no broker is missing, counts."));

  public static final Setting<Duration> BACKOFF_INITIAL =
      add(
          PROCESSING,
          Setting.of("backoff-initial", ValueType.DURATION)
              .byDefault("200ms")
              .help(
                  Section.FAILURES,
                  "The delay after the first failed attempt. It doubles with each attempt, and varies randomly by up to half."));

  public static final Setting<Duration> BACKOFF_MAX =
      add(
          PROCESSING,
          Setting.of("backoff-max", ValueType.DURATION)
              .byDefault("10s")
              .help(
                  Section.FAILURES,
                  "The longest delay between two attempts, before the random variation."));

  public static final Setting<OnUnknownEffect> ON_UNKNOWN_EFFECT =
      add(
          PROCESSING,
          Setting.of("on-unknown-effect", ValueType.choice(OnUnknownEffect.class, "DECISION"))
              .byDefault("auto")
              .help(
                  Section.FAILURES,
                  "What to do if it is unknown whether a call outside the database happened: again, reconcile, park or auto. With again, the handler repeats the call with the same idempotency key. With reconcile, the handler finds out what happened, or the group is parked. With auto, the worker uses again if the handler allows it, and otherwise reconcile. The HTTP handler needs another value than auto: again if its endpoint is idempotent, and otherwise park."));

  public static final Setting<Duration> TRY_AGAIN_MAX =
      add(
          PROCESSING,
          Setting.of("try-again-max", ValueType.DURATION)
              .byDefault("1m")
              .help(
                  Section.RARE,
                  "The longest delay that a handler can request for its next attempt."));

  public static final Setting<Integer> MAX_HELD =
      add(
          PROCESSING,
          Setting.of("max-held", ValueType.COUNT)
              .byDefault("10000")
              .range(Range.atLeast(1))
              .help(
                  Section.RARE,
                  "How many messages of one blocked message group to store in the database. Further messages stay in the broker and block their queue."));

  public static final Setting<Integer> MAX_BODY_MIB =
      add(
          PROCESSING,
          Setting.of("max-body-mib", ValueType.COUNT)
              .byDefault("16")
              .range(Range.between(1, 1024))
              .help(
                  Section.RARE,
                  "The largest body after decompression, in MiB, from 1 to 1024. A larger body is not read. It is stored compressed, and its group is parked."));

  public static final Setting<Integer> MESSAGES_PER_TRANSACTION =
      add(
          PROCESSING,
          Setting.of("messages-per-transaction", ValueType.COUNT)
              .defaultInWords(
                  "256 for a batch handler, 32 to 256 if the handler allows sharing, as the ledger handler does, or else 1")
              .range(Range.between(1, 1000))
              .applicationHelp(
                  "How many messages may share a transaction, and so a persistence context. By default 1, or 256 for a listener with a batch method.")
              .help(
                  Section.PROCESSING,
                  "How many messages may share one transaction, from 1 to 1000. More than 1 is faster when handlers only use the database. If one message fails, all are rolled back, and it is retried alone."));

  public static final Setting<String> DEDUP_KEY =
      add(
          PROCESSING,
          Setting.of("dedup-key", ValueType.text("RULE"))
              .byDefault("cloudevents")
              .help(
                  Section.PROCESSING,
                  "Where to find the stable ID of a message: cloudevents (source and id), message-id, or fields. Fields are key, tag, property:NAME and json:/pointer, or several of them separated by commas. With message-id, an event that the application sends twice is applied twice."));

  public static final Setting<String> DEDUP_COMPARE =
      add(
          PROCESSING,
          Setting.of("dedup-compare", ValueType.text("content|id"))
              .byDefault("content")
              .help(
                  Section.RARE,
                  "What a message with a known dedup key is compared by: content or id. With content, another body or type is a conflict that parks the group. With id, it is a duplicate. Use id if a resend has a new timestamp, and ids are never reused."));

  public static final Setting<String> GROUP_KEY =
      add(
          PROCESSING,
          Setting.of("group-key", ValueType.text("RULE"))
              .byDefault("queue")
              .help(
                  Section.PROCESSING,
                  "The message group of messages that were sent without one: queue, message, or fields as for {dedup-key}. With queue, each queue keeps its order. With message, there is no order."));

  public static final Setting<String> SEQUENCE_KEY =
      add(
          PROCESSING,
          Setting.of("sequence-key", ValueType.text("RULE"))
              .byDefault("cloudevents")
              .help(
                  Section.RARE,
                  "Where to find the sequence number: cloudevents (the optional sequence extension), or fields as for {dedup-key}."));

  public static final Setting<String> TYPE_KEY =
      add(
          PROCESSING,
          Setting.of("type-key", ValueType.text("RULE"))
              .byDefault("cloudevents")
              .help(
                  Section.RARE,
                  "Where to find the type: cloudevents (the type attribute, or else the tag), or fields as for {dedup-key}."));

  public static final Setting<String> SEQUENCE_RULE =
      add(
          PROCESSING,
          Setting.of("sequence-rule", ValueType.text("RULE"))
              .byDefault("consecutive")
              .help(
                  Section.RARE,
                  "What sequence numbers mean: consecutive, rising or none. With consecutive, a message waits for missing numbers. With rising, gaps are normal, and a new event whose number is not higher is recorded as stale."));

  public static final Setting<String> FIRST_SEQUENCE =
      add(
          PROCESSING,
          Setting.of("first-sequence", ValueType.text("0|1|any"))
              .byDefault("1")
              .help(
                  Section.RARE,
                  "The first number of a consecutive sequence: 0, 1 or any. Use any for a topic whose first messages are gone."));

  public static final Setting<String> IGNORE_TYPES =
      add(
          PROCESSING,
          Setting.of("ignore-types", ValueType.text("TYPES"))
              .help(
                  Section.RARE,
                  "The types to settle without running the handler, separated by commas. These messages still advance the sequence."));

  public static final Setting<Duration> CAUTIOUS_START =
      add(
          PROCESSING,
          Setting.of("cautious-start", ValueType.DURATION)
              .byDefault("5m")
              .help(
                  Section.RARE,
                  "How long after a crash of any worker the first messages of each queue are processed carefully. One of them may have caused the crash, so each attempt is recorded before it begins."));

  public static final Setting<InboxBody> INBOX_BODY =
      add(
          PROCESSING,
          Setting.of("inbox-body", ValueType.choice(InboxBody.class, "keep|hash"))
              .byDefault("keep")
              .help(
                  Section.PROCESSING,
                  "What to store of the content of an applied message: keep or hash. With hash, the database needs much less space for large messages. Repeats and conflicts are still recognized, but only the new content of a conflict can be shown."));

  public static final Setting<Integer> DB_POOL_SIZE = add(STORAGE, ConnectionSettings.DB_POOL_SIZE);

  public static final Setting<Boolean> PURGE =
      add(
          STORAGE,
          Setting.of("purge", ValueType.SWITCH)
              .byDefault("true")
              .defaultInWords("on")
              .help(Section.RARE, "Delete records whose retention time is over."));

  public static final Setting<Duration> INBOX_RETENTION =
      add(
          STORAGE,
          Setting.of("inbox-retention", ValueType.DURATION)
              .byDefault("7d")
              .help(
                  Section.DATABASE,
                  "How long to keep the body, result and history of an applied message. After that, a small digest remains, by which the worker still recognizes repeats and conflicts."));

  public static final Setting<Duration> ID_RETENTION =
      add(
          STORAGE,
          Setting.of("id-retention", ValueType.DURATION)
              .defaultInWords("for ever")
              .help(
                  Section.RARE,
                  "How long to remember that an event was applied. After that, its digest is deleted, and a repeat without a sequence number is applied again. An event is remembered at least as long as its body is kept."));

  public static final Setting<Duration> GROUP_RETENTION =
      add(
          STORAGE,
          Setting.of("group-retention", ValueType.DURATION)
              .byDefault("90d")
              .help(
                  Section.RARE,
                  "How long to keep the record of a message group that has ended, or that is idle and has no sequence numbers."));

  public static final Setting<Duration> SEQUENCE_RETENTION =
      add(
          STORAGE,
          Setting.of("sequence-retention", ValueType.DURATION)
              .defaultInWords("for ever")
              .help(
                  Section.RARE,
                  "How long to keep an idle open group that has sequence numbers. After that, its next message waits for the first number."));

  public static final Setting<Duration> REDELIVERY_HORIZON =
      add(
          STORAGE,
          Setting.of("redelivery-horizon", ValueType.DURATION)
              .byDefault("4d")
              .help(
                  Section.RARE,
                  "How long after the first delivery a message can arrive again. Neither {inbox-retention} nor {id-retention} may be shorter, and the default retention times are at least as long."));

  public static final Setting<Duration> OUTAGE_THRESHOLD =
      add(
          LIFECYCLE,
          Setting.of("outage-threshold", ValueType.DURATION)
              .byDefault("10s")
              .help(
                  Section.RARE,
                  "How long the worker may fail to store or to receive messages before it reports that it is not ready. If the database is down, the worker then also stops receiving until the database is back."));

  public static final Setting<List<Duration>> REDRIVE_AFTER =
      add(
          LIFECYCLE,
          Setting.of("redrive-after", ValueType.DURATIONS)
              .defaultInWords("never")
              .help(
                  Section.FAILURES,
                  "Redrive parked groups automatically after these times, such as 5m,30m,2h. Each time starts when the group was parked, or when its last redrive failed. This is only done for groups whose first message has used all its attempts, or whose redrive is unfinished. After an unknown effect, {on-unknown-effect} must allow another call."));

  public static final Setting<Duration> DRAIN_TIMEOUT =
      add(
          LIFECYCLE,
          Setting.of("drain-timeout", ValueType.DURATION)
              .byDefault("30s")
              .help(
                  Section.PROCESS,
                  "How long stopping may take in total. Up to 5s of it are reserved for disconnecting. The minimum is 7s in simple mode and 10s in push mode, because the last receive can take that long. Use less than the grace period of your supervisor. In push mode, the minimum grows with {request-timeout}, and the default follows it."));

  public static final Setting<Preflight> PREFLIGHT =
      add(
          LIFECYCLE,
          Setting.of("preflight", ValueType.choice(Preflight.class, "ACTION"))
              .byDefault("enforce")
              .help(
                  Section.PROCESS,
                  "What to do if a check of 'doctor' fails before the first receive: enforce, warn or off. With enforce, the worker does not start. With warn, it only logs the problem. With off, it skips the checks."));

  public static final Setting<Boolean> MIGRATE =
      add(
          LIFECYCLE,
          Setting.of("migrate", ValueType.SWITCH)
              .defaultInWords("on for the embedded H2, otherwise off")
              .applicationHelp(
                  "Whether to create and update Lanekeeper's tables at the start. By default only on H2.")
              .help(Section.RARE, "Update the database schema before receiving."));

  public static final Setting<Boolean> BACKED_UP_TOGETHER =
      add(
          LIFECYCLE,
          Setting.of("backed-up-together", ValueType.SWITCH)
              .defaultInWords("off")
              .help(
                  Section.DATABASE,
                  "State that your database and that of {schema} are always backed up and restored together. MariaDB and MySQL need this with {schema}."));

  public static final Setting<Boolean> ONE_AT_A_TIME =
      add(
          LIFECYCLE,
          Setting.of("one-at-a-time", ValueType.SWITCH)
              .byDefault("false")
              .defaultInWords("off")
              .help(
                  Section.PROCESSING,
                  "Receive, process and acknowledge one message at a time, from one topic in simple or push mode. A slow message then delays all others. This sets {receive-batch}, {concurrency} and {messages-per-transaction} to 1, and {defer-after} to off."));

  private CoreSettings() {}

  private static <T> Setting<T> add(List<Setting<?>> list, Setting<T> setting) {
    list.add(setting);
    return setting;
  }

  /** Returns the settings of receiving and of the lanes. */
  public static List<Setting<?>> receiving() {
    return List.copyOf(RECEIVING);
  }

  /** Returns the settings of keys, attempts and failures. */
  public static List<Setting<?>> processing() {
    return List.copyOf(PROCESSING);
  }

  /** Returns the settings of the pool and of deleting old rows. */
  public static List<Setting<?>> storage() {
    return List.copyOf(STORAGE);
  }

  /** Returns the settings that only a running consumer has, such as those of start and stop. */
  public static List<Setting<?>> lifecycle() {
    return List.copyOf(LIFECYCLE);
  }

  /** Returns all settings of a consumer, including those of its database sessions. */
  public static List<Setting<?>> all() {
    return Stream.of(RECEIVING, PROCESSING, STORAGE, LIFECYCLE, ConnectionSettings.SESSION)
        .flatMap(List::stream)
        .toList();
  }

  /** Finds a setting as {@link Setting#named} does. */
  public static Optional<Setting<?>> named(String name) {
    return Setting.named(name, all());
  }
}
