package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.EngineSetting;
import dev.lanekeeper.core.settings.SettingValues;
import dev.lanekeeper.program.broker.EndpointsConverter;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.program.settings.Settings;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Describes the engine's settings as picocli mixins. The name, type and default of each option are
 * those of its {@link EngineSetting}. Stateless.
 */
public final class EngineOptions {
  private EngineOptions() {}

  /** Returns the options for receiving and for the lanes. */
  static CommandSpec receiving() {
    return mixin(
        option(EngineSetting.CONCURRENCY, "N", Section.CONSUMER_GROUP)
            .defaultValue(Integer.toString(ConsumerSettings.DEFAULT_CONCURRENCY))
            .description(
                "How many message groups to process at the same time. Increase it for handlers that wait for other services. With the embedded H2, only one transaction runs at a time. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.DEFER_AFTER, "DURATION|off", Section.PROCESSING)
            .description(
                "How long a message may block its queue while handlers are idle. It is then stored in the database and acknowledged, and its group continues from there. With off, a slow group delays its whole queue. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.MAX_RATE, "N", Section.PROCESSING)
            .description(
                "How many messages this worker starts per second at most, including retries. Use it to protect a service that the handler calls. Default: no limit."),
        option(EngineSetting.HANDLER_TIMEOUT, "DURATION", Section.PROCESSING)
            .description(
                "How long a handler may run before its attempt fails. A call to another service may take as long as its handler declares. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.MAX_DEFERRED, "N", Section.RARE)
            .description(
                "How many deferred messages one message group may have. Further messages stay in the broker and block their queue. All groups together may have 20 times as many, and 1 GB. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.MODE, "MODE", Section.CONSUMER_GROUP)
            .description(
                "How to receive messages: simple, push or pull. Simple and push need a RocketMQ proxy. Pull needs only --name-server. After a crash, other workers wait longest in push mode. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.INVISIBLE_TIME, "DURATION", Section.CONSUMER_GROUP)
            .description(
                "How long the broker reserves a message for this worker, from 10s to 12h. The worker extends the time while it processes the message. After a crash, other workers wait until the time is over. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.RECEIVE_BATCH, "N", Section.CONSUMER_GROUP)
            .description(
                "How many messages to receive at once in simple and push mode, from 1 to 32. Use 1 for messages of several megabytes, because the worker keeps that many of each queue in memory. In pull mode, how many messages of a queue are processed at once, from 1 to 1024. Default: as many as the worker can soon process; 32 in push mode; 256 in pull mode."),
        option(EngineSetting.NAME_SERVER, "HOST:PORT", Section.CONSUMER_GROUP)
            .converters(new EndpointsConverter.Hosts())
            .description(
                "The address of a RocketMQ NameServer, or several as HOST:PORT;HOST:PORT. Pull mode needs it. With it, the worker reports the backlog, and queues without an acknowledgement for longer than --invisible-time and 3 minutes. A new consumer group then starts at the first message, not near the end of the topic. These requests use the worker's credentials and TLS settings."),
        option(EngineSetting.ADMIN_ENDPOINT, "HOST:PORT", Section.RARE)
            .converters(new EndpointsConverter.Hosts())
            .description("The earlier name of --name-server."),
        option(EngineSetting.NAMESPACE_V2, "NAME", Section.RARE)
            .description(
                "The namespaceV2 of RocketMQ's classic client, which some hosted services need in pull mode. It is sent with each request, and changes no names. Default: none."),
        option(EngineSetting.START_FROM, "POSITION", Section.RARE)
            .description(
                "Where a new consumer group starts in its topic: first or end. Both need --name-server. A group that has offsets continues from them. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.ON_LOST_COMMITS, "RECOVERY", Section.CONSUMER_GROUP)
            .description(
                "What to do if the database has lost commits in a restore or a failover: pause or rewind. With pause, the consumer group waits for an operator. With rewind, the workers receive the lost messages again and continue; this needs --name-server. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.TAGS, "TAGS", Section.RARE)
            .description(
                "The tags that the broker delivers, separated by commas. Other messages leave gaps in consecutive sequences, so use --ignore-types for those. Default: all tags."),
        option(EngineSetting.SQL_FILTER, "CONDITION", Section.RARE)
            .description(
                "An SQL92 condition on the properties of the messages that the broker delivers, such as \"region = 'eu'\". It replaces --tags, and leaves the same gaps. The brokers need enablePropertyFilter=true. Default: no filter."),
        option(EngineSetting.RECEIVE_LOOPS, "N", Section.RARE)
            .description(
                "The most receive loops to run in simple mode. A worker runs at most one loop per queue. Default: the value of --concurrency, at most 32."),
        option(EngineSetting.WATCHDOG, "DURATION", Section.RARE)
            .description(
                "How long push mode may go without a completed receive. After this time, --until-idle assumes that the connection is lost. The minimum is 25s. The RocketMQ client reconnects by itself. Default: ${DEFAULT-VALUE}."));
  }

  /** Returns the options for keys, attempts and failures. */
  static CommandSpec processing() {
    return mixin(
        option(EngineSetting.MAX_ATTEMPTS, "N", Section.FAILURES)
            .description(
                "How many times to run the handler for one message. Attempts are counted across restarts. The first two attempts that crash a worker may not count. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.ON_EXHAUSTED, "POLICY", Section.FAILURES)
            .description(
                "What to do with a message that has used all its attempts or can never succeed: park or skip. With park, its message group waits for an operator. With skip, the message becomes a dead letter and its group continues, so use skip only if order does not matter. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.ON_REORDERED, "REACTION", Section.RARE)
            .description(
                "What to do with a message without a sequence number that a later one has overtaken in another queue, as after a broker failure: apply or park. Both report it. With park, its message group waits for an operator. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.GAP_TIMEOUT, "DURATION", Section.FAILURES)
            .description(
                "How long a message group waits for a missing sequence number before it is parked. Only the time during which a worker receives messages, and no broker is missing, counts. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.BACKOFF_INITIAL, "DURATION", Section.FAILURES)
            .description(
                "The delay after the first failed attempt. It doubles with each attempt, and varies randomly by up to half. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.BACKOFF_MAX, "DURATION", Section.FAILURES)
            .description(
                "The longest delay between two attempts, before the random variation. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.ON_UNKNOWN_EFFECT, "DECISION", Section.FAILURES)
            .description(
                "What to do if it is unknown whether a call outside the database happened: again, reconcile, park or auto. With again, the handler repeats the call with the same idempotency key. With reconcile, the handler finds out what happened, or the group is parked. With auto, the worker uses again if the handler allows it, and otherwise reconcile. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.TRY_AGAIN_MAX, "DURATION", Section.RARE)
            .description(
                "The longest delay that a handler can request for its next attempt. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.MAX_HELD, "N", Section.RARE)
            .description(
                "How many messages of one blocked message group to store in the database. Further messages stay in the broker and block their queue. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.MESSAGES_PER_TRANSACTION, "N", Section.PROCESSING)
            .description(
                "How many messages may share one transaction, from 1 to 1000. More than 1 is faster when handlers only use the database. If one message fails, all are rolled back, and it is retried alone. Default: 256 for a batch handler, 32 to 256 if the handler allows sharing, as the ledger handler does, or else 1."),
        option(EngineSetting.DEDUP_KEY, "RULE", Section.PROCESSING)
            .description(
                "Where to find the stable ID of a message: cloudevents (source and id), message-id, or fields. Fields are key, tag, property:NAME and json:/pointer, or several of them separated by commas. With message-id, an event that the application sends twice is applied twice. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.DEDUP_COMPARE, "content|id", Section.RARE)
            .description(
                "What a message with a known dedup key is compared by: content or id. With content, another body or type is a conflict that parks the group. With id, it is a duplicate. Use id if a resend has a new timestamp, and ids are never reused. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.GROUP_KEY, "RULE", Section.PROCESSING)
            .description(
                "The message group of messages that were sent without one: queue, message, or fields as for --dedup-key. With queue, each queue keeps its order. With message, there is no order. Default: queue, or message if the consumer group already uses it."),
        option(EngineSetting.SEQUENCE_KEY, "RULE", Section.RARE)
            .description(
                "Where to find the sequence number: cloudevents (the optional sequence extension), or fields as for --dedup-key. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.TYPE_KEY, "RULE", Section.RARE)
            .description(
                "Where to find the type: cloudevents (the type attribute, or else the tag), or fields as for --dedup-key. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.SEQUENCE_RULE, "RULE", Section.RARE)
            .description(
                "What sequence numbers mean: consecutive, rising or none. With consecutive, a message waits for missing numbers. With rising, gaps are normal, and a new event whose number is not higher is recorded as stale. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.FIRST_SEQUENCE, "0|1|any", Section.RARE)
            .description(
                "The first number of a consecutive sequence: 0, 1 or any. Use any for a topic whose first messages are gone. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.IGNORE_TYPES, "TYPES", Section.RARE)
            .description(
                "The types to settle without running the handler, separated by commas. These messages still advance the sequence."),
        option(EngineSetting.CAUTIOUS_START, "DURATION", Section.RARE)
            .description(
                "How long after a crash of any worker the first messages of each queue are processed carefully. One of them may have caused the crash, so each attempt is recorded before it begins. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.INBOX_BODY, "keep|hash", Section.PROCESSING)
            .description(
                "What to store of the content of an applied message: keep or hash. With hash, the database needs much less space for large messages. Repeats and conflicts are still recognized, but only the new content of a conflict can be shown. Default: ${DEFAULT-VALUE}."));
  }

  /** Returns the options for the pool and for deleting old rows. */
  public static CommandSpec storage() {
    return mixin(
        option(EngineSetting.DB_POOL_SIZE, "N", Section.RARE)
            .description(
                "The maximum number of database connections, at least 2. With fewer than --concurrency + 1, one transaction less than this number runs at the same time. Calls to other services need no connection. With several topics, their defaults are added up. Default: --concurrency + 3."),
        flag(EngineSetting.PURGE, Section.RARE)
            .description("Delete records whose retention time is over. Default: on."),
        option(EngineSetting.INBOX_RETENTION, "DURATION", Section.DATABASE)
            .description(
                "How long to keep the record of an applied message. After that, the worker recognizes a repeated message only by its sequence number. A repeated message without a sequence number is applied again. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.GROUP_RETENTION, "DURATION", Section.RARE)
            .description(
                "How long to keep the record of a message group that has ended, or that is idle and has no sequence numbers. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.SEQUENCE_RETENTION, "DURATION", Section.RARE)
            .description(
                "How long to keep an idle open group that has sequence numbers. After that, its old messages can be applied again, and its next message waits for the first number. Default: for ever."),
        option(EngineSetting.REDELIVERY_HORIZON, "DURATION", Section.RARE)
            .description(
                "How long after the first delivery a message can arrive again. No retention time may be shorter, and their defaults follow it. Increase it if the broker keeps messages for longer than 72 hours (fileReservedTime). Default: ${DEFAULT-VALUE}."));
  }

  /** Returns the options for start, stop and automatic redrives. */
  static CommandSpec lifecycle() {
    return mixin(
        option(EngineSetting.OUTAGE_THRESHOLD, "DURATION", Section.RARE)
            .description(
                "How long the worker may fail to store or to receive messages before it reports that it is not ready. If the database is down, the worker then also stops receiving until the database is back. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.REDRIVE_AFTER, "DURATION", Section.FAILURES)
            .auxiliaryTypes(Duration.class)
            .splitRegex(",")
            .description(
                "Redrive parked groups automatically after these times, such as 5m,30m,2h. Each time starts when the group was parked, or when its last redrive failed. This is only done for groups whose first message has used all its attempts, or whose redrive is unfinished. After an unknown effect, --on-unknown-effect must allow another call. Default: never."),
        option(EngineSetting.DRAIN_TIMEOUT, "DURATION", Section.PROCESS)
            .description(
                "How long stopping may take in total. Up to 5s of it are reserved for disconnecting. The minimum is 7s in simple mode and 28s in push mode, because the last receive can take that long. Use less than the grace period of your supervisor. In push mode, the minimum grows with --request-timeout, and the default follows it. Default: ${DEFAULT-VALUE}."),
        option(EngineSetting.PREFLIGHT, "ACTION", Section.PROCESS)
            .description(
                "What to do if a check of 'doctor' fails before the first receive: enforce, warn or off. With enforce, the worker does not start. With warn, it only logs the problem. With off, it skips the checks. Default: ${DEFAULT-VALUE}."),
        flag(EngineSetting.MIGRATE, Section.RARE)
            .description(
                "Update the database schema before receiving. Default: on for the embedded H2, otherwise off."));
  }

  /**
   * Returns the settings of a command or a mixin. Omits options that were not set, so that their
   * defaults do not override the settings that workers have recorded in the database.
   */
  public static ConsumerSettings settings(CommandSpec spec) {
    Map<EngineSetting, String> values = new EnumMap<>(EngineSetting.class);
    for (EngineSetting setting : EngineSetting.values()) {
      OptionSpec option = spec.findOption(setting.option());
      Object value = option == null ? null : option.getValue();
      if (option != null && value != null && isSet(option, value)) {
        values.put(setting, SettingValues.text(value));
      }
    }
    return new ConsumerSettings(values);
  }

  private static boolean isSet(OptionSpec option, Object value) {
    if (value instanceof Duration time && option.defaultValue() != null) {
      // Unlike a default, the same time from the environment must not follow other settings.
      return Settings.isGiven(option) || !time.equals(Durations.parse(option.defaultValue()));
    }
    return !option.originalStringValues().isEmpty()
        || !SettingValues.text(value).equalsIgnoreCase(option.defaultValue());
  }

  private static OptionSpec.Builder option(EngineSetting setting, String label, Section section) {
    return OptionSpec.builder(setting.option())
        .type(setting.type())
        .defaultValue(setting.defaultValue().orElse(null))
        .paramLabel(label)
        .userObject(section);
  }

  /** Describes a switch. It has no value unless the user gives one. */
  private static OptionSpec.Builder flag(EngineSetting setting, Section section) {
    return OptionSpec.builder(setting.option())
        .type(setting.type())
        .negatable(true)
        .fallbackValue("true")
        .userObject(section);
  }

  private static CommandSpec mixin(OptionSpec.Builder... options) {
    CommandSpec mixin = CommandSpec.create();
    Stream.of(options).forEach(option -> mixin.addOption(option.build()));
    return mixin;
  }
}
