package dev.lanekeeper.core.settings;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.common.settings.SessionSettingsParser;
import dev.lanekeeper.core.admin.StartFrom;
import dev.lanekeeper.core.lane.LaneSettings;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.OnExhausted;
import dev.lanekeeper.core.process.OnReordered;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.effect.OnUnknownEffect;
import dev.lanekeeper.core.process.failure.RetryPolicy;
import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.receive.PushReceiver;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.receive.SimpleReceiver;
import dev.lanekeeper.core.restore.OnLostCommits;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Mode;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.inbox.InboxBody;
import dev.lanekeeper.core.store.retention.Retention;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;

/**
 * The settings of one consumer. Builds the settings object of each of the engine's components.
 * Methods throw a {@link ProgramException} that names the option if a value is invalid. Immutable.
 *
 * @param values the settings that the user has given; the others have their defaults
 */
public record ConsumerSettings(Map<EngineSetting, String> values) {
  /** The default in {@code worker.jar}. In an application, it depends on the pool. */
  public static final int DEFAULT_CONCURRENCY = 16;

  public static final int MAX_THREADS = 1024;

  private static final int MAX_DEFAULT_LOOPS = 32;
  private static final int DEFAULT_SHARED_MESSAGES = 32;
  private static final int DEFAULT_BATCH_MESSAGES = 256;
  private static final int MAX_SHARED_MESSAGES = 1000;
  private static final Duration MIN_INVISIBLE_TIME = Duration.ofSeconds(10);
  private static final Duration MAX_INVISIBLE_TIME = Duration.ofHours(12);

  /** The default number of threads of a listener in rocketmq-spring. */
  private static final int LISTENER_THREADS = 20;

  private static final String LISTENER_REDRIVES =
      "5s,5s,10s,10s,30s,1m,1m,2m,5m,10m,10m,30m,1h,2h,4h,8h,8h";

  public ConsumerSettings {
    values = Map.copyOf(values);
  }

  /** Returns a copy with another default for one setting. */
  public ConsumerSettings withDefault(EngineSetting setting, Object value) {
    Map<EngineSetting, String> copy = new HashMap<>(values);
    copy.putIfAbsent(setting, SettingValues.text(value));
    return new ConsumerSettings(copy);
  }

  /**
   * Returns a copy for a handler that runs outside transactions. Like RocketMQ's ordered listener,
   * it needs nothing in a message, and recovers without an operator.
   */
  public ConsumerSettings withoutTransactions() {
    Map<EngineSetting, String> copy = new HashMap<>(values);
    copy.put(EngineSetting.MESSAGES_PER_TRANSACTION, "1");
    copy.put(EngineSetting.ON_UNKNOWN_EFFECT, "again");
    if (!values.containsKey(EngineSetting.SEQUENCE_KEY)) {
      copy.putIfAbsent(EngineSetting.SEQUENCE_RULE, "none");
    }
    return new ConsumerSettings(copy)
        .withDefault(EngineSetting.DEDUP_KEY, "message-id")
        .withDefault(EngineSetting.CONCURRENCY, LISTENER_THREADS)
        .withDefault(EngineSetting.HANDLER_TIMEOUT, "1d")
        .withDefault(EngineSetting.REDRIVE_AFTER, LISTENER_REDRIVES);
  }

  /** Returns a copy in which one setting is not given. */
  public ConsumerSettings without(EngineSetting setting) {
    Map<EngineSetting, String> copy = new HashMap<>(values);
    copy.remove(setting);
    return new ConsumerSettings(copy);
  }

  /**
   * Returns a copy without the settings that make a consumer contact a broker before it receives.
   */
  public ConsumerSettings withoutBroker() {
    Map<EngineSetting, String> copy = new HashMap<>(values);
    copy.remove(EngineSetting.MODE);
    copy.remove(EngineSetting.RECEIVE_BATCH);
    copy.remove(EngineSetting.NAME_SERVER);
    copy.remove(EngineSetting.ADMIN_ENDPOINT);
    copy.remove(EngineSetting.ON_LOST_COMMITS);
    copy.remove(EngineSetting.START_FROM);
    copy.put(EngineSetting.PREFLIGHT, "off");
    return new ConsumerSettings(copy);
  }

  /** Checks that each value has the type of its setting. */
  public void checkTypes() {
    Problems problems = new Problems();
    new TreeMap<>(values).forEach((setting, text) -> problems.collect(() -> setting.parse(text)));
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
        .collect(() -> lanes(1))
        .collect(() -> drainTime(requestTimeout))
        .collect(this::checkProcessing)
        .collect(this::retention)
        .collect(this::redriveAfter)
        .collect(this::poolSize)
        .throwIfAny();
  }

  public ReceiveSettings receiving(String topic, String consumerGroup) {
    Duration invisibleTime = duration(EngineSetting.INVISIBLE_TIME);
    int minWatchdogSeconds = mode() == Mode.PUSH ? 25 : 10;
    Problems problems = new Problems();
    Names.requireTopicAndGroup(problems, "--topic", topic, "--group", consumerGroup);
    requireCount(problems, EngineSetting.CONCURRENCY, MAX_THREADS);
    requireCount(problems, EngineSetting.RECEIVE_LOOPS, MAX_THREADS);
    requireCount(problems, EngineSetting.RECEIVE_BATCH, mode().maxBatch());
    requireClient(problems);
    problems
        .require(
            onLostCommits() == OnLostCommits.PAUSE || nameServerAddresses().isPresent(),
            "--on-lost-commits has to be pause, unless --name-server is set")
        .require(
            startFrom() == StartFrom.FIRST || nameServerAddresses().isPresent(),
            "--start-from has to be first, unless --name-server is set")
        .require(
            invisibleTime.compareTo(MIN_INVISIBLE_TIME) >= 0
                && invisibleTime.compareTo(MAX_INVISIBLE_TIME) <= 0,
            "--invisible-time has to be from 10s to 12h")
        .require(
            duration(EngineSetting.WATCHDOG).toSeconds() >= minWatchdogSeconds,
            "--watchdog has to be at least " + minWatchdogSeconds + "s in this mode")
        .require(
            tags().stream().noneMatch(tag -> tag.isEmpty() || tag.equals("*") || tag.contains("|")),
            "--tags has to be a list such as paid,shipped")
        .require(tags().isEmpty() || sqlFilter().isEmpty(), "use either --tags or --sql-filter")
        .throwIfAny();
    return new ReceiveSettings(
        topic,
        consumerGroup,
        filter(),
        find(EngineSetting.RECEIVE_LOOPS, Integer.class)
            .orElse(Math.min(concurrency(), MAX_DEFAULT_LOOPS)),
        find(EngineSetting.RECEIVE_BATCH, Integer.class)
            .map(OptionalInt::of)
            .orElse(OptionalInt.empty()),
        mode().lockTime(invisibleTime),
        duration(EngineSetting.WATCHDOG));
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
    return values.getOrDefault(EngineSetting.SQL_FILTER, "").strip();
  }

  /**
   * Returns the tags to receive, or an empty list for all. Tags may be separated by commas or, as
   * in RocketMQ, by {@code ||}.
   */
  public List<String> tags() {
    String tags = values.getOrDefault(EngineSetting.TAGS, "").strip();
    return tags.isEmpty() || tags.equals("*")
        ? List.of()
        : Stream.of(tags.split(",|\\|\\|", -1)).map(String::strip).sorted().toList();
  }

  /** Returns the configured NameServers, with the credentials of the given broker connection. */
  public Optional<NameServers> nameServers(BrokerConnection broker) {
    ClientConfiguration client = broker.clientConfiguration();
    String namespace = mode().usesProxy() ? "" : client.getNamespace();
    return nameServerAddresses()
        .map(
            endpoints ->
                new NameServers(
                    endpoints,
                    client.getCredentialsProvider(),
                    Tls.of(client),
                    namespace,
                    values.getOrDefault(EngineSetting.NAMESPACE_V2, "")));
  }

  private Optional<Endpoints> nameServerAddresses() {
    return find(EngineSetting.NAME_SERVER, Endpoints.class)
        .or(() -> find(EngineSetting.ADMIN_ENDPOINT, Endpoints.class));
  }

  /** Checks that the client of the mode is on the class path, and knows where to connect. */
  public void requireClient(Problems problems) {
    if (!mode().usesProxy()) {
      problems
          .collect(PullClient::load)
          .require(
              nameServerAddresses().isPresent(),
              "pull mode needs --name-server, the HOST:PORT of a NameServer");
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
        .map(
            nameServers ->
                configured.orElseGet(() -> plainConnection(nameServers)).to(nameServers));
  }

  private static BrokerConnection plainConnection(Endpoints servers) {
    return BrokerConnection.of(
        ClientConfiguration.newBuilder()
            .setEndpoints(servers.addresses().get(0).toString())
            .enableSsl(false)
            .build());
  }

  /** Returns the lane settings, given the number of database connections available to handlers. */
  public LaneSettings lanes(int connections) {
    int maxDeferred = get(EngineSetting.MAX_DEFERRED, Integer.class);
    OptionalDouble maxRate =
        find(EngineSetting.MAX_RATE, Double.class)
            .map(OptionalDouble::of)
            .orElse(OptionalDouble.empty());
    new Problems()
        .require(maxDeferred >= 1, "--max-deferred has to be at least 1")
        .require(maxRate.orElse(1) >= 0.001, "--max-rate has to be at least 0.001")
        .require(
            duration(EngineSetting.HANDLER_TIMEOUT).toSeconds() >= 1,
            "--handler-timeout has to be at least 1s")
        .collect(this::deferAfter)
        .throwIfAny();
    return new LaneSettings(connections, deferAfter(), maxDeferred, maxRate);
  }

  private Optional<Duration> deferAfter() {
    String text = get(EngineSetting.DEFER_AFTER, String.class);
    try {
      return text.equalsIgnoreCase("off") ? Optional.empty() : Optional.of(Durations.parse(text));
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE, "--defer-after has to be off, or a duration such as 50ms", invalid);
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
          case SIMPLE -> SimpleReceiver.LONG_POLL;
          case PUSH -> PushReceiver.LONG_POLL.plus(requestTimeout);
          case PULL -> Duration.ZERO;
        };
    Duration minimum = DrainTime.minimumTotal(lastReceive);
    Duration total = withDefaultOfAtLeast(EngineSetting.DRAIN_TIMEOUT, minimum);
    if (total.compareTo(minimum) < 0) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(
              Locale.ROOT,
              "--drain-timeout has to be at least %ds in this mode: a receive can take %ds, and"
                  + " stopping earlier would delay its message for all workers",
              minimum.toSeconds(),
              lastReceive.toSeconds()));
    }
    return DrainTime.of(total);
  }

  /** Checks the settings of {@link #processing} and {@link #keyRules}. */
  public void checkProcessing() {
    Problems problems = new Problems();
    requireCount(problems, EngineSetting.MESSAGES_PER_TRANSACTION, MAX_SHARED_MESSAGES);
    problems
        .collect(() -> checkKeyRules(keyRules()))
        .require(get(EngineSetting.MAX_HELD, Integer.class) >= 1, "--max-held has to be at least 1")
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
        get(EngineSetting.ON_EXHAUSTED, OnExhausted.class),
        get(EngineSetting.ON_REORDERED, OnReordered.class),
        get(EngineSetting.ON_UNKNOWN_EFFECT, OnUnknownEffect.class),
        retries(),
        get(EngineSetting.MAX_HELD, Integer.class),
        find(EngineSetting.MESSAGES_PER_TRANSACTION, Integer.class)
            .map(BatchLimits::fixed)
            .orElse(handler.canShareTransactions() ? shared : BatchLimits.fixed(1)),
        duration(EngineSetting.GAP_TIMEOUT),
        get(EngineSetting.INBOX_BODY, InboxBody.class));
  }

  private RetryPolicy retries() {
    try {
      return new RetryPolicy(
          maxAttempts(),
          duration(EngineSetting.BACKOFF_INITIAL),
          duration(EngineSetting.BACKOFF_MAX),
          duration(EngineSetting.TRY_AGAIN_MAX));
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--max-attempts, --backoff-initial, --backoff-max, --try-again-max: "
              + invalid.getMessage(),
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
      EngineSetting.named(rule.label()).map(values::get).ifPresent(value -> rules.put(rule, value));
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
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE, String.valueOf(invalid.getMessage()), invalid);
    }
  }

  /** Returns the retention times, or empty if no rows are deleted. */
  public Optional<Retention> retention() {
    if (!get(EngineSetting.PURGE, Boolean.class)) {
      return Optional.empty();
    }
    Optional<Duration> sequences = find(EngineSetting.SEQUENCE_RETENTION, Duration.class);
    new Problems()
        .collect(() -> requireHorizon(EngineSetting.INBOX_RETENTION))
        .collect(() -> requireHorizon(EngineSetting.GROUP_RETENTION))
        .collect(
            () -> sequences.ifPresent(time -> requireHorizon(EngineSetting.SEQUENCE_RETENTION)))
        .throwIfAny();
    return Optional.of(
        new Retention(
            retentionTime(EngineSetting.INBOX_RETENTION),
            retentionTime(EngineSetting.GROUP_RETENTION),
            sequences));
  }

  private Duration retentionTime(EngineSetting retention) {
    return withDefaultOfAtLeast(retention, duration(EngineSetting.REDELIVERY_HORIZON));
  }

  private void requireHorizon(EngineSetting retention) {
    if (retentionTime(retention).compareTo(duration(EngineSetting.REDELIVERY_HORIZON)) < 0) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          retention.option()
              + " "
              + DurationText.of(duration(retention))
              + " is shorter than --redelivery-horizon "
              + DurationText.of(duration(EngineSetting.REDELIVERY_HORIZON))
              + ": a message that is delivered again after its record was deleted could be"
              + " applied twice. Increase it, lower --redelivery-horizon if the broker's"
              + " fileReservedTime allows it, or start with --no-purge");
    }
  }

  /** Returns the delays of automatic redrives in order; empty if they are disabled. */
  public List<Duration> redriveAfter() {
    List<Duration> delays =
        SettingValues.durations(values.getOrDefault(EngineSetting.REDRIVE_AFTER, ""));
    if (delays.stream().anyMatch(delay -> delay.toSeconds() < 1)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--redrive-after: each time has to be at least 1s, such as 5m,30m,2h");
    }
    return delays;
  }

  public Optional<Integer> poolSize() {
    return find(EngineSetting.DB_POOL_SIZE, Integer.class).map(PoolSizes::requireValid);
  }

  public SessionSettings session() {
    return SessionSettingsParser.parse(
        values.get(EngineSetting.SCHEMA),
        get(EngineSetting.SESSION_TIME_ZONE, String.class),
        duration(EngineSetting.LOCK_TIMEOUT),
        duration(EngineSetting.STATEMENT_TIMEOUT),
        duration(EngineSetting.IDLE_IN_TRANSACTION_TIMEOUT));
  }

  /** Returns whether pending schema migrations are applied at startup. */
  public boolean migrates(boolean isEmbedded) {
    return find(EngineSetting.MIGRATE, Boolean.class).orElse(isEmbedded);
  }

  public int concurrency() {
    return find(EngineSetting.CONCURRENCY, Integer.class).orElse(DEFAULT_CONCURRENCY);
  }

  public int maxAttempts() {
    return get(EngineSetting.MAX_ATTEMPTS, Integer.class);
  }

  public Mode mode() {
    return get(EngineSetting.MODE, Mode.class);
  }

  public Preflight preflight() {
    return get(EngineSetting.PREFLIGHT, Preflight.class);
  }

  public StartFrom startFrom() {
    return get(EngineSetting.START_FROM, StartFrom.class);
  }

  public OnLostCommits onLostCommits() {
    return get(EngineSetting.ON_LOST_COMMITS, OnLostCommits.class);
  }

  public Duration duration(EngineSetting setting) {
    return get(setting, Duration.class);
  }

  /** Returns the given value, or else the default, raised to what the other settings need. */
  private Duration withDefaultOfAtLeast(EngineSetting setting, Duration minimum) {
    Duration value = duration(setting);
    return values.containsKey(setting) || value.compareTo(minimum) >= 0 ? value : minimum;
  }

  public void requireCount(Problems problems, EngineSetting setting, int max) {
    int count = find(setting, Integer.class).orElse(1);
    problems.require(count >= 1 && count <= max, setting.option() + " has to be from 1 to " + max);
  }

  public <T> T get(EngineSetting setting, Class<T> type) {
    return find(setting, type).orElseThrow();
  }

  public <T> Optional<T> find(EngineSetting setting, Class<T> type) {
    return Optional.ofNullable(values.get(setting))
        .or(setting::defaultValue)
        .map(setting::parse)
        .map(type::cast);
  }
}
