package dev.lanekeeper.engine.internal.runtime;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientOverrides;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.common.settings.Suggestion;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.HandlerKind;
import dev.lanekeeper.core.consumer.Transport;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.StrictMode;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.shared.SharedPool;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.TransactionProvider;
import dev.lanekeeper.engine.internal.operate.request.KnownTypes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates a configuration, and creates its {@link EngineRuntime}. Not thread-safe. */
public final class EngineBuilder extends ConfigurationScope<Lanekeeper.Builder>
    implements Lanekeeper.Builder {
  private static final Logger log = LoggerFactory.getLogger(EngineBuilder.class);

  /** Stands for the broker in local delivery, which opens no connection. */
  private static final String NO_BROKER = "local-delivery.invalid:8081";

  private final Host host;
  private final ForwardingOutbox outbox = new ForwardingOutbox();
  private TimeSource time = TimeSource.SYSTEM;
  private Function<ConsumerSettings, Transport> transports;
  private final List<ConsumerScope> consumers = new ArrayList<>();
  private Optional<ClientConfiguration> client = Optional.empty();
  private Optional<ClientConfiguration> relayClient = Optional.empty();
  private Optional<Set<String>> relayTopics = Optional.empty();
  private boolean connectsInBackground;
  private boolean deliversLocally;
  private MeterRegistry registry = new SimpleMeterRegistry();
  private MessageSpans spans = MessageSpans.OFF;
  private Optional<TransactionProvider> transactions = Optional.empty();
  private Optional<UnaryOperator<String>> settingNames = Optional.empty();
  private Consumer<Throwable> onFatal =
      error -> log.error("a fatal error stops the consumer; restart the application", error);

  public EngineBuilder(Host host) {
    this.host = host;
    this.transports = Transport::of;
  }

  @Override
  EngineBuilder self() {
    return this;
  }

  @Override
  public EngineBuilder broker(ClientConfiguration configuration) {
    client = Optional.of(configuration);
    return this;
  }

  @Override
  public EngineBuilder relayBroker(ClientConfiguration configuration) {
    relayClient = Optional.of(configuration);
    return this;
  }

  @Override
  public EngineBuilder consumer(
      String topic, String consumerGroup, Consumer<Lanekeeper.ConsumerBuilder> configuration) {
    ConsumerScope consumer = new ConsumerScope(topic, consumerGroup);
    configuration.accept(consumer);
    consumers.add(consumer);
    return this;
  }

  @Override
  public EngineBuilder relay(String... topics) {
    relayTopics = Optional.of(Set.copyOf(List.of(topics)));
    return this;
  }

  @Override
  public Outbox outbox() {
    return outbox;
  }

  @Override
  public EngineBuilder connectInBackground(boolean enabled) {
    connectsInBackground = enabled;
    return this;
  }

  @Override
  public EngineBuilder localDelivery(boolean enabled) {
    deliversLocally = enabled;
    return this;
  }

  @Override
  public EngineBuilder meterRegistry(MeterRegistry registry) {
    this.registry = requireNonNull(registry, "registry");
    return this;
  }

  @Override
  public EngineBuilder openTelemetry(OpenTelemetry telemetry) {
    return spans(MessageSpans.of(telemetry));
  }

  public EngineBuilder spans(MessageSpans spans) {
    this.spans = spans;
    return this;
  }

  @Override
  public EngineBuilder transactions(TransactionProvider provider) {
    transactions = Optional.of(provider);
    return this;
  }

  @Override
  public EngineBuilder settingNames(UnaryOperator<String> spelling) {
    settingNames = Optional.of(requireNonNull(spelling, "spelling"));
    return this;
  }

  @Override
  public EngineBuilder onFatalError(Consumer<Throwable> listener) {
    onFatal = requireNonNull(listener, "listener");
    return this;
  }

  /** Replaces the time and the broker, for a simulation. */
  public EngineBuilder simulating(TimeSource simulatedTime, Transport transport) {
    time = simulatedTime;
    transports = _ -> transport;
    return this;
  }

  @Override
  public EngineRuntime build() {
    EngineRuntime engine = createEngine();
    outbox.forwardTo(engine::outbox);
    return engine;
  }

  private EngineRuntime createEngine() {
    Spelling spelling = spelling(entries);
    Optional<BrokerConnection> broker =
        ApiFailures.call(spelling, () -> brokerOrPlaceholder().map(BrokerConnection::of));
    validate(broker.map(BrokerConnection::requestTimeout).orElse(Duration.ZERO));
    Optional<BrokerConnection> relayBroker =
        ApiFailures.call(spelling, () -> relayClient.map(BrokerConnection::of)).or(() -> broker);
    if (relayBroker.isPresent() && usesProxy()) {
      ApiFailures.run(spelling, ClientOverrides::verify);
    }
    Map<Host, SharedPool> pools = new HashMap<>();
    SharedRuntime shared = new SharedRuntime(time);
    return new EngineRuntime(
        host,
        shared,
        settings(entries),
        spelling,
        new OutboxRuntime(
            host,
            shared,
            settings(entries).connection(relayBroker),
            registry,
            spans,
            deliversLocally,
            settings(entries),
            relayTopics),
        consumers.stream()
            .map(consumer ->
                new EngineConsumer(
                    define(consumer, broker),
                    new KeyRuleCheck(
                        settings(concat(entries, consumer.entries)).keyRules(),
                        (name, value) -> settingLine(consumer, name, value)),
                    consumer.knownTypes.map(
                        known -> known.and(settingsOf(consumer).keyRules().keys().ignoredTypes())),
                    hostOf(consumer),
                    transactionsOf(consumer),
                    pools.computeIfAbsent(hostOf(consumer), this::pool),
                    shared,
                    registry,
                    spans,
                    onFatal))
            .toList(),
        decisions(broker, relayBroker),
        connectsInBackground);
  }

  private ApplicationDecisions decisions(
      Optional<BrokerConnection> broker, Optional<BrokerConnection> relayBroker) {
    return new ApplicationDecisions(
        consumers.stream()
            .map(consumer -> part(settingsOf(consumer), hostOf(consumer), broker))
            .toList(),
        relayTopics.map(_ -> part(settings(entries), host, relayBroker)),
        settingNames.isPresent()
            ? (key, value) -> settingName(key) + "=" + value
            : ApplicationDecisions.JAVA);
  }

  private ApplicationDecisions.Part part(
      ConsumerSettings settings, Host place, Optional<BrokerConnection> broker) {
    return new ApplicationDecisions.Part(
        settings, place, deliversLocally ? Optional.empty() : broker);
  }

  private Optional<ClientConfiguration> brokerOrPlaceholder() {
    return deliversLocally
        ? Optional.of(ClientConfiguration.newBuilder().setEndpoints(NO_BROKER).build())
        : client;
  }

  private boolean usesProxy() {
    boolean sends = relayTopics.isPresent() && settings(entries).mode().usesProxy();
    return !deliversLocally && (sends || !consumers.stream().allMatch(this::pulls));
  }

  private Host hostOf(ConsumerScope consumer) {
    return consumer.host.orElse(host);
  }

  private Optional<TransactionProvider> transactionsOf(ConsumerScope consumer) {
    return consumer
        .transactions
        .or(() -> hostOf(consumer).equals(host) ? transactions : Optional.empty())
        .filter(_ -> consumer.kind() != HandlerKind.LISTENER);
  }

  private SharedPool pool(Host place) {
    return new SharedPool(
        consumers.stream()
            .filter(consumer -> hostOf(consumer).equals(place))
            .map(consumer -> consumer.kind().forPool(settingsOf(consumer)))
            .map(settings -> place.isDedicated() ? withFullConcurrency(settings) : settings)
            .toList());
  }

  /** A pool keeps half of its connections for the application, unless a concurrency is set. */
  private static ConsumerSettings withFullConcurrency(ConsumerSettings settings) {
    return settings.withDefault(CoreSettings.CONCURRENCY, settings.concurrency());
  }

  private void validate(Duration requestTimeout) {
    Set<String> problems = new LinkedHashSet<>(problems(entries, ConsumerSettings::checkTypes));
    relayTopics.ifPresent(topics ->
        problems.addAll(problems(entries, settings -> new OutboxSettings(settings).check(topics))));
    if (deliversLocally && relayTopics.isEmpty()) {
      problems.addAll(problems(entries, settings -> new OutboxSettings(settings).check(Set.of())));
    }

    for (ConsumerScope consumer : consumers) {
      problems.addAll(
          problems(
              concat(entries, consumer.entries),
              settings -> settings.check(consumer.topic, consumer.group, requestTimeout)));
      if (consumer.handler == null) {
        problems.add("consumer group " + consumer.group + " has no handler; call handler(...)");
      }
      if (groupOf(consumer).filter(other -> other.topic.equals(consumer.topic)).count() > 1) {
        problems.add(
            "consumer group "
                + consumer.group
                + " has two consumers of topic "
                + consumer.topic
                + "; give each its own group");
      }
    }
    if (problems.isEmpty()) {
      for (ConsumerScope consumer : consumers) {
        if (groupOf(consumer).anyMatch(other -> pulls(other) != pulls(consumer))) {
          problems.add(
              "consumer group "
                  + consumer.group
                  + " has pull mode for some of its topics; use it for all or none");
        }
        problemOfStrictMode(consumer).ifPresent(problems::add);
      }
    }
    if (!problems.isEmpty()) {
      throw new LanekeeperException(
          LanekeeperException.Category.CONFIGURATION, String.join("\n", problems), null);
    }
  }

  /** Consumers run in parallel, so the strict mode cannot cover several of them together. */
  private Optional<String> problemOfStrictMode(ConsumerScope consumer) {
    if (!settingsOf(consumer).isStrict()) {
      return Optional.empty();
    }
    String name = spelling(concat(entries, consumer.entries)).of(CoreSettings.ONE_AT_A_TIME.name());
    if (groupOf(consumer).count() > 1) {
      return Optional.of(
          name
              + " needs one topic in consumer group "
              + consumer.group
              + ", because topics run in parallel; give each its own group");
    }
    if (consumers.size() > 1 && !settings(consumer.entries).isStrict()) {
      return Optional.of(
          name
              + " needs one consumer, because consumers run in parallel; set it for each consumer that needs it");
    }
    return Optional.empty();
  }

  /** Returns the consumers that have the same consumer group, including the given one. */
  private Stream<ConsumerScope> groupOf(ConsumerScope consumer) {
    return consumers.stream().filter(other -> other.group.equals(consumer.group));
  }

  private boolean pulls(ConsumerScope consumer) {
    return settingsOf(consumer).mode().ownsQueues();
  }

  private ConsumerSettings settingsOf(ConsumerScope consumer) {
    return consumer
        .kind()
        .withDefaults(StrictMode.applyTo(settings(concat(entries, consumer.entries))));
  }

  /** Prometheus requires that all meters of one name have the same tag keys. */
  private Tags meterTags(ConsumerScope consumer) {
    Tags group = Tags.of("consumer_group", consumer.group);
    if (consumers.stream().anyMatch(any -> groupOf(any).count() > 1)) {
      return group.and("topic", consumer.topic);
    }
    return group;
  }

  private List<String> problems(List<Entry> given, Consumer<ConsumerSettings> check) {
    List<String> problems = new ArrayList<>();
    for (Entry entry : given) {
      if (EngineSettings.named(entry.name()).isEmpty()) {
        problems.add(
            "unknown setting "
                + origin(entry)
                + Suggestion.forSetting(
                    entry.name(), EngineSettings.defaults().keySet(), spelling(given)));
      }
    }
    ConsumerSettings settings = settings(given);
    try {
      new Problems().collect(() -> check.accept(settings)).collect(settings::session).throwIfAny();
    } catch (ProgramException invalid) {
      invalid.phrase().render(spelling(given)).lines().forEach(problems::add);
    }
    return problems;
  }

  private ConsumerDefinition define(ConsumerScope consumer, Optional<BrokerConnection> broker) {
    List<Entry> given = concat(entries, consumer.entries);
    MessageHandler handler = requireNonNull(consumer.handler);
    if (!host.isDedicated()) {
      handler =
          ApplicationHandler.of(
              handler, HandlerScope.ofCurrentThread(), concat(interceptors, consumer.interceptors));
    }
    return new ConsumerDefinition(
        consumer.topic,
        consumer.group,
        groupOf(consumer)
            .collect(
                Collectors.toUnmodifiableMap(
                    each -> each.topic, each -> settingsOf(each).filter())),
        meterTags(consumer),
        handler,
        List.of(consumer.handlerName.split(",", -1)),
        settingsOf(consumer),
        deliversLocally ? new Transport.Local() : transports.apply(settingsOf(consumer)),
        settingsOf(consumer).connection(broker),
        consumers.size(),
        spelling(given));
  }

  private ConsumerSettings settings(List<Entry> given) {
    Map<Setting<?>, String> values = new HashMap<>();
    for (Entry entry : given) {
      EngineSettings.named(entry.name()).ifPresent(setting -> values.put(setting, entry.value()));
    }
    ConsumerSettings settings = new ConsumerSettings(values);
    return deliversLocally ? settings.withoutBroker() : settings;
  }

  private Spelling spelling(List<Entry> given) {
    if (host.isDedicated()) {
      return Spelling.COMMAND_LINE;
    }
    Map<String, String> origins = new HashMap<>();
    for (Entry entry : given) {
      EngineSettings.named(entry.name())
          .ifPresent(setting -> origins.put(setting.key(), origin(entry)));
    }
    return new PropertyNames(origins, this::settingName);
  }

  private String origin(Entry entry) {
    return entry.origin().orElseGet(() -> settingName(entry.name()));
  }

  private String settingName(String name) {
    return settingNames.map(names -> names.apply(name)).orElse(name);
  }

  /** Returns what a user writes to give a setting a value, without affecting other consumers. */
  private String settingLine(ConsumerScope consumer, String name, String value) {
    boolean sharesGroup = groupOf(consumer).count() > 1;
    String key = sharesGroup ? "topics." + consumer.topic + "." + name : name;
    if (host.isDedicated()) {
      return KeyRuleCheck.workerLine(consumer.topic, sharesGroup).apply(name, value);
    }
    return settingNames.isPresent()
        ? settingName("consumers." + consumer.group + "." + key) + "=" + value
        : "consumer.set(\"" + name + "\", \"" + value + "\")";
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static final class ConsumerScope extends ConfigurationScope<Lanekeeper.ConsumerBuilder>
      implements Lanekeeper.ConsumerBuilder {
    private static final String DEFAULT_HANDLER_NAME = "application";

    private final String topic;
    private final String group;
    private String handlerName = DEFAULT_HANDLER_NAME;
    private @Nullable MessageHandler handler;
    private Optional<Host> host = Optional.empty();
    private Optional<TransactionProvider> transactions = Optional.empty();
    private Optional<KnownTypes> knownTypes = Optional.empty();

    ConsumerScope(String topic, String group) {
      this.topic = requireNonNull(topic, "topic");
      this.group = requireNonNull(group, "consumerGroup");
    }

    HandlerKind kind() {
      return HandlerKind.of(handler);
    }

    @Override
    ConsumerScope self() {
      return this;
    }

    @Override
    public ConsumerScope handler(MessageHandler handler) {
      return handler(DEFAULT_HANDLER_NAME, handler);
    }

    @Override
    public ConsumerScope handler(String name, MessageHandler handler) {
      this.handlerName = requireNonNull(name, "name");
      this.handler = requireNonNull(handler, "handler");
      return this;
    }

    @Override
    public ConsumerScope dataSource(DataSource dataSource) {
      host = Optional.of(new ApplicationHost(dataSource));
      return this;
    }

    @Override
    public ConsumerScope transactions(TransactionProvider provider) {
      transactions = Optional.of(provider);
      return this;
    }

    @Override
    public ConsumerScope redriveKnownTypes(String rejection, Predicate<String> isKnown) {
      knownTypes = Optional.of(new KnownTypes(rejection, isKnown));
      return this;
    }
  }
}
