package dev.lanekeeper.core.settings;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.common.settings.SessionSettingsParser;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.common.settings.ValueType;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.InvalidRuleException;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.config.OnLostCommits;
import dev.lanekeeper.core.config.Preflight;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.lane.LaneSettings;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.failure.RetryPolicy;
import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.retention.Retention;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;

/**
 * The settings of one consumer. Builds the settings object of each of the engine's components.
 * Methods throw a {@link ProgramException} that names the setting if a value is invalid. Immutable.
 *
 * @param values the settings that the user has given; the others have their defaults
 */
public record ConsumerSettings(Map<Setting<?>, String> values) {

  private static final int MAX_DEFAULT_LOOPS = 32;
  private static final int DEFAULT_SHARED_MESSAGES = 32;
  private static final int DEFAULT_BATCH_MESSAGES = 256;

  /** The default number of threads of a listener in rocketmq-spring. */
  private static final int LISTENER_THREADS = 20;

  private static final String LISTENER_REDRIVES =
      "5s,5s,10s,10s,30s,1m,1m,2m,5m,10m,10m,30m,1h,2h,4h,8h,8h";

  public ConsumerSettings {
    values = Map.copyOf(values);
  }

  /** Returns a copy with another default for one setting. */
  public ConsumerSettings withDefault(Setting<?> setting, Object value) {
    Map<Setting<?>, String> copy = new HashMap<>(values);
    copy.putIfAbsent(setting, ValueType.format(value));
    return new ConsumerSettings(copy);
  }

  /**
   * Returns a copy for a handler that runs outside transactions. Like RocketMQ's ordered listener,
   * it needs nothing in a message, and recovers without an operator.
   */
  public ConsumerSettings withoutTransactions() {
    Map<Setting<?>, String> copy = new HashMap<>(values);
    copy.put(CoreSettings.MESSAGES_PER_TRANSACTION, "1");
    copy.put(CoreSettings.ON_UNKNOWN_EFFECT, "again");
    if (!values.containsKey(CoreSettings.SEQUENCE_KEY)) {
      copy.putIfAbsent(CoreSettings.SEQUENCE_RULE, "none");
    }
    return new ConsumerSettings(copy)
        .withDefault(CoreSettings.DEDUP_KEY, "message-id")
        .withDefault(CoreSettings.CONCURRENCY, LISTENER_THREADS)
        .withDefault(CoreSettings.HANDLER_TIMEOUT, "1d")
        .withDefault(CoreSettings.REDRIVE_AFTER, LISTENER_REDRIVES);
  }

  /** Returns a copy in which one setting is not given. */
  public ConsumerSettings without(Setting<?> setting) {
    Map<Setting<?>, String> copy = new HashMap<>(values);
    copy.remove(setting);
    return new ConsumerSettings(copy);
  }

  /**
   * Returns a copy without the settings that make a consumer contact a broker before it receives.
   */
  public ConsumerSettings withoutBroker() {
    Map<Setting<?>, String> copy = new HashMap<>(values);
    copy.remove(CoreSettings.MODE);
    copy.remove(CoreSettings.RECEIVE_BATCH);
    copy.remove(CoreSettings.NAME_SERVER);
    copy.remove(CoreSettings.ON_LOST_COMMITS);
    copy.remove(CoreSettings.START_FROM);
    copy.put(CoreSettings.PREFLIGHT, "off");
    return new ConsumerSettings(copy);
  }

  /** Checks that each value has the type of its setting. */
  public void checkTypes() {
    Problems problems = new Problems();
    values.keySet().stream()
        .sorted(Comparator.comparing(Setting::key))
        .forEach(setting -> problems.collect(() -> setting.find(values)));
    problems.throwIfAny();
  }

  /**
   * Checks all settings except those of the database {@link #session}, and reports the problems
   * together.
   */
  public void check(String topic, String consumerGroup, Duration requestTimeout) {
    checkTypes();
    new Problems()
        .collect(() -> receiving(topic, consumerGroup))
        .collect(() -> StrictMode.check(this))
        .collect(this::deferAfter)
        .collect(() -> drainTime(requestTimeout))
        .collect(this::checkProcessing)
        .collect(this::retention)
        .collect(this::redriveAfter)
        .collect(this::poolSize)
        .check(CoreSettings.storage(), values)
        .check(CoreSettings.lifecycle(), values)
        .throwIfAny();
  }

  public ReceiveSettings receiving(String topic, String consumerGroup) {
    Duration invisibleTime = get(CoreSettings.INVISIBLE_TIME);
    Problems problems = new Problems();
    Names.requireTopicAndGroup(
        problems, Phrase.of(SettingName.TOPIC), topic, Phrase.of(SettingName.GROUP), consumerGroup);
    problems.check(CoreSettings.receiving(), values);
    int receiveSize = find(CoreSettings.RECEIVE_BATCH).orElse(1);
    problems.require(
        receiveSize >= 1 && receiveSize <= mode().maxReceiveSize(),
        Phrase.format(
            "%s has to be from 1 to %s", CoreSettings.RECEIVE_BATCH, mode().maxReceiveSize()));
    requireClient(problems);
    problems
        .require(
            onLostCommits() == OnLostCommits.PAUSE || nameServerAddresses().isPresent(),
            Phrase.format(
                "%s has to be pause, unless %s is set",
                CoreSettings.ON_LOST_COMMITS, CoreSettings.NAME_SERVER))
        .require(
            get(CoreSettings.START_FROM) != StartFrom.END || nameServerAddresses().isPresent(),
            Phrase.format(
                "%s has to be first or current, unless %s is set",
                CoreSettings.START_FROM, CoreSettings.NAME_SERVER))
        .require(
            tags().stream().noneMatch(tag -> tag.isEmpty() || tag.equals("*") || tag.contains("|")),
            Phrase.format("%s has to be a list such as paid,shipped", CoreSettings.TAGS))
        .require(
            tags().isEmpty() || sqlFilter().isEmpty(),
            Phrase.format("use either %s or %s", CoreSettings.TAGS, CoreSettings.SQL_FILTER))
        .throwIfAny();
    return new ReceiveSettings(
        topic,
        consumerGroup,
        filter(),
        find(CoreSettings.RECEIVE_LOOPS).orElse(Math.min(concurrency(), MAX_DEFAULT_LOOPS)),
        find(CoreSettings.RECEIVE_BATCH).map(OptionalInt::of).orElse(OptionalInt.empty()),
        mode().lockTime(invisibleTime),
        values.containsKey(CoreSettings.RECEIVE_LINGER)
            ? ReceiveLinger.Intervals.atMost(get(CoreSettings.RECEIVE_LINGER))
            : ReceiveLinger.Intervals.DEFAULT,
        maxBodyBytes());
  }

  private long maxBodyBytes() {
    return (long) get(CoreSettings.MAX_BODY_MIB) << 20;
  }

  /** Returns the filter by which the broker selects messages. */
  public FilterExpression filter() {
    if (!sqlFilter().isEmpty()) {
      return new FilterExpression(sqlFilter(), FilterExpressionType.SQL92);
    }
    return tags().isEmpty()
        ? FilterExpression.SUB_ALL
        : new FilterExpression(String.join("||", tags()));
  }

  /** Returns the filter as a value of {@link Rule#TAGS}, which is empty without a filter. */
  public String filterRule() {
    return sqlFilter().isEmpty() ? String.join(",", tags()) : Rule.SQL_PREFIX + sqlFilter();
  }

  private String sqlFilter() {
    return values.getOrDefault(CoreSettings.SQL_FILTER, "").strip();
  }

  /**
   * Returns the tags to receive, or an empty list for all. Tags may be separated by commas or, as
   * in RocketMQ, by {@code ||}.
   */
  public List<String> tags() {
    String tags = values.getOrDefault(CoreSettings.TAGS, "").strip();
    return tags.isEmpty() || tags.equals("*")
        ? List.of()
        : Stream.of(tags.split(",|\\|\\|", -1)).map(String::strip).sorted().toList();
  }

  /** Returns the configured NameServers; empty also for {@code none}. */
  public Optional<Endpoints> nameServerAddresses() {
    return find(CoreSettings.NAME_SERVER).flatMap(Endpoints::unlessNone);
  }

  /** Returns the configured NameServers, with the credentials of the given broker connection. */
  public Optional<NameServers> nameServers(BrokerConnection broker) {
    ClientConfiguration client = broker.clientConfiguration();
    String namespace = mode().usesProxy() ? "" : client.getNamespace();
    return nameServerAddresses()
        .map(endpoints ->
            new NameServers(
                endpoints,
                client.getCredentialsProvider(),
                Tls.of(client),
                namespace,
                values.getOrDefault(CoreSettings.NAMESPACE_V2, "")));
  }

  /** Checks that the client of the mode is on the class path, and knows where to connect. */
  public void requireClient(Problems problems) {
    if (!mode().usesProxy()) {
      problems
          .collect(PullClient::load)
          .require(
              nameServerAddresses().isPresent(),
              Phrase.format(
                  "pull mode needs %s, the HOST:PORT of a NameServer", CoreSettings.NAME_SERVER));
    }
  }

  /**
   * Returns the connection for this mode. Pull mode connects to the NameServers, and has defaults
   * for the other settings of a connection.
   */
  public Optional<BrokerConnection> connection(Optional<BrokerConnection> configured) {
    if (mode().usesProxy()) {
      return configured;
    }
    return nameServerAddresses()
        .map(nameServers ->
            configured.orElseGet(() -> plainConnection(nameServers)).to(nameServers));
  }

  private static BrokerConnection plainConnection(Endpoints servers) {
    return BrokerConnection.of(
        ClientConfiguration.newBuilder()
            .setEndpoints(servers.addresses().getFirst().toString())
            .enableSsl(false)
            .build());
  }

  /** Returns the lane settings, given the number of database connections available to handlers. */
  public LaneSettings lanes(int connections) {
    int maxDeferred = get(CoreSettings.MAX_DEFERRED);
    OptionalDouble maxRate =
        find(CoreSettings.MAX_RATE).map(OptionalDouble::of).orElse(OptionalDouble.empty());
    new Problems().check(CoreSettings.receiving(), values).collect(this::deferAfter).throwIfAny();
    return new LaneSettings(connections, deferAfter(), maxDeferred, maxRate);
  }

  private Optional<Duration> deferAfter() {
    String text = get(CoreSettings.DEFER_AFTER);
    try {
      return text.equalsIgnoreCase("off") ? Optional.empty() : Optional.of(Durations.parse(text));
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          Phrase.format("%s has to be off, or a duration such as 50ms", CoreSettings.DEFER_AFTER),
          invalid);
    }
  }

  /**
   * Returns the time allowed for a shutdown, which must be enough for the last receive call.
   *
   * @param requestTimeout the client's request timeout, by which a receive call of RocketMQ's
   *     {@code PushConsumer} can outlast its long poll
   */
  public DrainTime drainTime(Duration requestTimeout) {
    Duration lastReceive =
        switch (mode()) {
          case SIMPLE -> ReceiveSettings.LONG_POLL;
          case PUSH -> ReceiveSettings.LONG_POLL.plus(requestTimeout);
          case PULL -> Duration.ZERO;
        };
    Duration minimum = DrainTime.minimumTotal(lastReceive);
    Duration total = withDefaultOfAtLeast(CoreSettings.DRAIN_TIMEOUT, minimum);
    if (total.compareTo(minimum) < 0) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          Phrase.format(
              "%s has to be at least %ss in this mode: a receive can take %ss, and"
                  + " stopping earlier would delay its message for all workers",
              CoreSettings.DRAIN_TIMEOUT, minimum.toSeconds(), lastReceive.toSeconds()));
    }
    return DrainTime.of(total);
  }

  /** Checks the settings of {@link #processing} and {@link #keyRules}. */
  public void checkProcessing() {
    new Problems()
        .check(CoreSettings.processing(), values)
        .collect(() -> checkKeyRules(keyRules()))
        .collect(this::retries)
        .throwIfAny();
  }

  public Processing.Rules processing(
      String consumerGroup, MessageHandler handler, SequencePolicy sequences) {
    int usual = handler instanceof BatchHandler ? DEFAULT_BATCH_MESSAGES : DEFAULT_SHARED_MESSAGES;
    BatchLimits shared = new BatchLimits(usual, DEFAULT_BATCH_MESSAGES);
    return new Processing.Rules(
        consumerGroup,
        sequences,
        get(CoreSettings.ON_EXHAUSTED),
        get(CoreSettings.ON_REORDERED),
        get(CoreSettings.ON_UNKNOWN_EFFECT),
        retries(),
        get(CoreSettings.MAX_HELD),
        find(CoreSettings.MESSAGES_PER_TRANSACTION)
            .map(BatchLimits::fixed)
            .orElse(handler.canShareTransactions() ? shared : BatchLimits.fixed(1)),
        get(CoreSettings.GAP_TIMEOUT),
        get(CoreSettings.INBOX_BODY),
        maxBodyBytes());
  }

  private RetryPolicy retries() {
    try {
      return new RetryPolicy(
          maxAttempts(),
          get(CoreSettings.BACKOFF_INITIAL),
          get(CoreSettings.BACKOFF_MAX),
          get(CoreSettings.TRY_AGAIN_MAX));
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          Phrase.format(
              "%s, %s, %s, %s: %s",
              CoreSettings.MAX_ATTEMPTS,
              CoreSettings.BACKOFF_INITIAL,
              CoreSettings.BACKOFF_MAX,
              CoreSettings.TRY_AGAIN_MAX,
              invalid.getMessage()),
          invalid);
    }
  }

  /**
   * Returns the rules that the user has configured for extracting keys and sequence numbers from
   * messages.
   */
  public ConsumerRules keyRules() {
    Map<Rule, String> rules = new EnumMap<>(Rule.class);
    for (Rule rule : EnumSet.complementOf(EnumSet.of(Rule.TAGS))) {
      CoreSettings.named(rule.label()).map(values::get).ifPresent(value -> rules.put(rule, value));
    }
    return new ConsumerRules(rules);
  }

  /** Returns the rules on which all workers must agree: the {@link #keyRules} and the filter. */
  public ConsumerRules consumerRules() {
    return keyRules().with(Rule.TAGS, filterRule());
  }

  /** Checks each key and sequence rule, and then their combination. */
  public static void checkKeyRules(ConsumerRules rules) {
    // Check each rule alone, with defaults for the others. The exception is the setting
    // sequence-rule, which is "rising" here: that value is compatible with every valid key, and so
    // causes no errors of its own.
    ConsumerRules lenient = ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, "rising");
    Problems problems = new Problems();
    for (Rule rule : Rule.values()) {
      problems.collect(() -> requireValid(lenient.with(rule, rules.get(rule))));
    }
    problems.throwIfAny();
    requireValid(rules);
  }

  private static void requireValid(ConsumerRules rules) {
    try {
      rules.keys();
    } catch (InvalidRuleException invalid) {
      throw new ProgramException(ErrorCategory.USAGE, invalid.phrase(), invalid);
    }
  }

  /** Returns the retention times, or empty if no rows are deleted. */
  public Optional<Retention> retention() {
    if (!get(CoreSettings.PURGE)) {
      return Optional.empty();
    }
    Duration inbox = retentionTime(CoreSettings.INBOX_RETENTION);
    Optional<Duration> ids = find(CoreSettings.ID_RETENTION);
    ids.ifPresent(_ -> requireHorizon(CoreSettings.ID_RETENTION));
    // The record of a call expires with the inbox, also if its message is not settled yet.
    requireHorizon(CoreSettings.INBOX_RETENTION);
    return Optional.of(
        new Retention(
            inbox,
            retentionTime(CoreSettings.GROUP_RETENTION),
            find(CoreSettings.SEQUENCE_RETENTION),
            ids.map(limit -> limit.compareTo(inbox) < 0 ? inbox : limit)));
  }

  private Duration retentionTime(Setting<Duration> retention) {
    return withDefaultOfAtLeast(retention, get(CoreSettings.REDELIVERY_HORIZON));
  }

  private void requireHorizon(Setting<Duration> retention) {
    if (retentionTime(retention).compareTo(get(CoreSettings.REDELIVERY_HORIZON)) < 0) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "%s %s is shorter than %s %s: a message that is delivered again after its "
                  + "record was deleted could be applied twice. Increase it, lower %s if the "
                  + "broker's fileReservedTime allows it, or leave it out",
              retention,
              DurationText.of(get(retention)),
              CoreSettings.REDELIVERY_HORIZON,
              DurationText.of(get(CoreSettings.REDELIVERY_HORIZON)),
              CoreSettings.REDELIVERY_HORIZON));
    }
  }

  /** Returns the delays of automatic redrives in order; empty if they are disabled. */
  public List<Duration> redriveAfter() {
    List<Duration> delays = find(CoreSettings.REDRIVE_AFTER).orElse(List.of());
    if (delays.stream().anyMatch(delay -> delay.toSeconds() < 1)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          Phrase.format(
              "%s: each time has to be at least 1s, such as 5m,30m,2h",
              CoreSettings.REDRIVE_AFTER));
    }
    return delays;
  }

  public Optional<Integer> poolSize() {
    return find(CoreSettings.DB_POOL_SIZE).map(PoolSizes::requireValid);
  }

  public SessionSettings session() {
    Setting<String> zone = ConnectionSettings.SESSION_TIME_ZONE;
    return SessionSettingsParser.parse(withDefault(zone, get(zone)).values());
  }

  /** Returns whether pending schema migrations are applied at startup. */
  public boolean migrates(boolean isEmbedded) {
    return find(CoreSettings.MIGRATE).orElse(isEmbedded);
  }

  public int concurrency() {
    return find(CoreSettings.CONCURRENCY).orElse(CoreSettings.DEFAULT_CONCURRENCY);
  }

  /** Returns whether the {@link StrictMode} is on. */
  public boolean isStrict() {
    return get(CoreSettings.ONE_AT_A_TIME);
  }

  public int maxAttempts() {
    return get(CoreSettings.MAX_ATTEMPTS);
  }

  public Mode mode() {
    return get(CoreSettings.MODE);
  }

  public Preflight preflight() {
    return get(CoreSettings.PREFLIGHT);
  }

  /** Returns where the user wants a new consumer group to start; empty if that is not set. */
  public Optional<StartFrom> givenStart() {
    return find(CoreSettings.START_FROM).filter(_ -> values.containsKey(CoreSettings.START_FROM));
  }

  public OnLostCommits onLostCommits() {
    return get(CoreSettings.ON_LOST_COMMITS);
  }

  /** Returns the given value, or else the default, raised to what the other settings need. */
  private Duration withDefaultOfAtLeast(Setting<Duration> setting, Duration minimum) {
    Duration value = get(setting);
    return values.containsKey(setting) || value.compareTo(minimum) >= 0 ? value : minimum;
  }

  /** Returns the value of a setting that has a default. */
  public <T> T get(Setting<T> setting) {
    return setting.get(values);
  }

  /** Returns the given value, or else the default. */
  public <T> Optional<T> find(Setting<T> setting) {
    return setting.find(values);
  }
}
