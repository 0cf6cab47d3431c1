package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.settings.RemovedSetting;
import dev.lanekeeper.engine.Configurable;
import dev.lanekeeper.engine.Lanekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;
import org.apache.rocketmq.client.apis.StaticSessionCredentialsProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Reads {@code lanekeeper.*}. The engine's settings are passed on as text, so that their defaults
 * and checks exist only in the engine. Thread-safe.
 */
final class LanekeeperProperties {

  static final String PREFIX = "lanekeeper.";
  private static final String ROCKETMQ_NAME_SERVER = "rocketmq.name-server";
  private static final String PULL_MODULE = "dev.lanekeeper.pull.ClassicClient";

  /** The properties that the starter reads itself. */
  static final Set<String> STARTER_NAMES =
      Set.of(
          "enabled",
          "auto-startup",
          "connect-in-background",
          "datasource.driver-class-name",
          "datasource.maximum-pool-size",
          "datasource.password",
          "datasource.url",
          "datasource.username",
          "endpoints",
          "harmless-advice",
          "local-delivery",
          "namespace",
          "tls",
          "tls-ca",
          "tls-verify",
          "request-timeout",
          "access-key",
          "secret-key",
          "relay-enabled",
          "relay-topics",
          "replica-keys");

  /**
   * The settings that accept the value {@code off}. YAML reads it as {@code false}, so it must be
   * converted back.
   */
  private static final Set<String> NAMES_WITH_OFF = Set.of("defer-after", "preflight");

  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("lanekeeper");
  private static final ConfigurationPropertyName CONSUMERS = ROOT.append("consumers");

  private static final String TOPICS = "topics";

  /**
   * The settings that otherwise take a value from rocketmq-spring, or from its kind of listener.
   */
  private static final List<ConfigurationPropertyName> INHERITING_NAMES =
      Stream.of("namespace", "namespace-v2", "redrive-after").map(ROOT::append).toList();

  private final Binder binder;
  private final Iterable<ConfigurationPropertySource> sources;

  LanekeeperProperties(Environment environment) {
    PlaceholdersResolver placeholders = new PropertySourcesPlaceholdersResolver(environment);
    this.sources =
        StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
            .map(source -> source.filter(name -> !isUnset(source, name, placeholders)))
            .toList();
    this.binder = new Binder(sources, placeholders);
  }

  /**
   * Returns whether a variable is empty, or a placeholder resolves to nothing. Compose passes unset
   * variables that way, so they must not hide the value of another source.
   */
  private static boolean isUnset(
      ConfigurationPropertySource source,
      ConfigurationPropertyName name,
      PlaceholdersResolver placeholders) {
    ConfigurationProperty property =
        ROOT.isAncestorOf(name) ? source.getConfigurationProperty(name) : null;
    if (property == null) {
      return false;
    }
    boolean isMissing =
        isBlank(property)
            ? source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource
            : String.valueOf(placeholders.resolvePlaceholders(property.getValue())).isBlank();
    // Spring refuses a list with a gap.
    return isMissing
        && nextElement(source, name).map(next -> isUnset(source, next, placeholders)).orElse(true);
  }

  private static boolean isBlank(@Nullable ConfigurationProperty property) {
    return property != null && property.getValue().toString().isBlank();
  }

  private static Optional<ConfigurationPropertyName> nextElement(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    if (!name.isNumericIndex(name.getNumberOfElements() - 1)) {
      return Optional.empty();
    }
    long index = Long.parseLong(name.getLastElement(ConfigurationPropertyName.Form.ORIGINAL));
    return Optional.of(name.getParent().append("[" + (index + 1) + "]"))
        .filter(next -> source.getConfigurationProperty(next) != null);
  }

  /**
   * Returns whether a file has reset a setting to its default. Where the setting would otherwise be
   * inherited, the empty text is its value.
   */
  private static boolean isReset(ConfigurationPropertyName name, Object value) {
    return value.toString().isBlank()
        && !CONSUMERS.isAncestorOf(name)
        && !INHERITING_NAMES.contains(name);
  }

  <T> Optional<T> find(String name, Class<T> type) {
    return Optional.ofNullable(binder.bind(PREFIX + name, type).orElse(null))
        .filter(value -> !isReset(ROOT.append(name), value));
  }

  List<String> list(String name) {
    return find(name, String[].class).map(List::of).orElse(List.of());
  }

  /** Sets the addresses and credentials, and the mode that follows from them. */
  void connect(Lanekeeper.Builder builder) {
    if (inheritsConnection()) {
      builder
          .set("mode", "pull", ROCKETMQ_NAME_SERVER)
          .set("name-server", rocketMq("name-server").orElseThrow(), ROCKETMQ_NAME_SERVER)
          .broker(broker(List.of("consumer", "producer")))
          .relayBroker(broker(List.of("producer", "consumer")));
    } else {
      builder.broker(broker(List.of()));
    }
  }

  /** Returns whether the service connects in pull mode, with the properties of rocketmq-spring. */
  boolean inheritsConnection() {
    boolean pulls =
        find("mode", String.class)
            .map("pull"::equalsIgnoreCase)
            .orElseGet(() ->
                find("endpoints", String.class).isEmpty()
                    && ClassUtils.isPresent(PULL_MODULE, getClass().getClassLoader()));
    Optional<String> inherited = rocketMq("name-server");
    // The credentials of rocketmq-spring must not go to another cluster.
    return pulls
        && inherited.isPresent()
        && find("name-server", String.class).or(() -> inherited).equals(inherited);
  }

  /**
   * Returns the {@code namespaceV2} of rocketmq-spring's listeners, unless Lanekeeper has its own.
   */
  Optional<String> inheritedNamespaceV2() {
    return inheritsConnection() && find("namespace-v2", String.class).isEmpty()
        ? rocketMq("consumer.namespace-v2")
        : Optional.empty();
  }

  /**
   * Reads {@code rocketmq.consumer.listeners} as a map, so that names match as in rocketmq-spring.
   */
  boolean isListenerEnabled(String consumerGroup, String topic) {
    Bindable<Map<String, Map<String, Boolean>>> groups =
        Bindable.of(
            ResolvableType.forType(
                new ParameterizedTypeReference<Map<String, Map<String, Boolean>>>() {}));
    return binder
        .bind("rocketmq.consumer.listeners", groups)
        .orElse(Map.of())
        .getOrDefault(consumerGroup, Map.of())
        .getOrDefault(topic, true);
  }

  private Optional<String> rocketMq(String name) {
    return Optional.ofNullable(binder.bind("rocketmq." + name, String.class).orElse(null))
        .filter(value -> !value.isBlank());
  }

  /**
   * Returns the settings of a connection.
   *
   * @param roles the sections of {@code rocketmq.*} that provide defaults. The second one provides
   *     only credentials, if the first has none
   */
  ClientConfiguration broker(List<String> roles) {
    String endpoints = find("endpoints", String.class).orElse("127.0.0.1:8081");
    Optional<String> role = roles.stream().findFirst();
    Optional<String> caFile = find("tls-ca", String.class);
    Optional<Boolean> verify = find("tls-verify", Boolean.class);
    boolean tls =
        find("tls", Boolean.class)
            .or(() -> caFile.map(_ -> true))
            .or(() -> verify.filter(Boolean::booleanValue))
            .or(() -> role.flatMap(name -> rocketMq(name + ".tls-enable")).map(Boolean::valueOf))
            .orElseGet(() -> isRemote(endpoints));
    ClientConfigurationBuilder client =
        ClientConfiguration.newBuilder().setEndpoints(endpoints).enableSsl(tls);
    caFile.ifPresent(file -> client.addClientProperty(Tls.CA_PROPERTY, file));
    verify.ifPresent(choice -> client.addClientProperty(Tls.VERIFY_PROPERTY, choice.toString()));
    find("namespace", String.class)
        .or(() -> role.flatMap(name -> rocketMq(name + ".namespace")))
        .ifPresent(client::setNamespace);
    find("request-timeout", Duration.class).ifPresent(client::setRequestTimeout);
    String accessKey = find("access-key", String.class).orElse("");
    String secretKey = find("secret-key", String.class).orElse("");
    if (accessKey.isEmpty() != secretKey.isEmpty()) {
      throw new SetupException(
          "The broker's credentials are incomplete.",
          "Set both lanekeeper.access-key and lanekeeper.secret-key.");
    }
    if (accessKey.isEmpty()) {
      roles.stream()
          .flatMap(name -> inheritedCredentials(name).stream())
          .findFirst()
          .ifPresent(client::setCredentialProvider);
    } else {
      client.setCredentialProvider(new StaticSessionCredentialsProvider(accessKey, secretKey));
    }
    return client.build();
  }

  private Optional<StaticSessionCredentialsProvider> inheritedCredentials(String role) {
    return rocketMq(role + ".access-key")
        .flatMap(user ->
            rocketMq(role + ".secret-key")
                .map(secret -> new StaticSessionCredentialsProvider(user, secret)));
  }

  private static boolean isRemote(String endpoints) {
    try {
      return !Endpoints.parseHosts(endpoints.replaceFirst("^https?://", "")).areLoopback();
    } catch (IllegalArgumentException _) {
      return true;
    }
  }

  /** Applies the settings for all consumers. */
  void configure(Lanekeeper.Builder builder) {
    apply(builder, ROOT, Stream.concat(STARTER_NAMES.stream(), Stream.of("consumers")));
  }

  /** Applies {@code lanekeeper.consumers.GROUP.*}, and then {@code topics.TOPIC.*} below it. */
  void configure(Lanekeeper.ConsumerBuilder consumer, String consumerGroup, String topic) {
    apply(consumer, scopeOf(consumerGroup), Stream.of(TOPICS));
    apply(consumer, scopeOf(consumerGroup, topic), Stream.empty());
  }

  /** Returns the names of a consumer group's properties that belong to none of the given topics. */
  List<String> ofOtherTopics(String consumerGroup, List<String> topics) {
    return unknown(
            scopeOf(consumerGroup).append(TOPICS),
            topics.stream().map(topic -> scopeOf(consumerGroup, topic)).toList())
        .stream()
        .map(this::spelling)
        .toList();
  }

  /**
   * Returns the names of the properties under {@code lanekeeper.consumers} that belong to none of
   * the given consumer groups.
   */
  List<String> ofOtherConsumers(List<String> consumerGroups) {
    return unknown(CONSUMERS, consumerGroups.stream().map(LanekeeperProperties::scopeOf).toList())
        .stream()
        .map(this::spelling)
        .toList();
  }

  private static ConfigurationPropertyName scopeOf(String consumerGroup, String topic) {
    return scopeOf(consumerGroup + "." + TOPICS + "." + topic);
  }

  private static ConfigurationPropertyName scopeOf(String consumerGroup) {
    return ConfigurationPropertyName.adapt(CONSUMERS + "." + consumerGroup.replace('_', '-'), '.');
  }

  private void apply(
      Configurable<?> target, ConfigurationPropertyName scope, Stream<String> otherNames) {
    // The engine refuses removed settings. Only binding them by name finds their variables too.
    List<String> settings =
        Stream.concat(
                Lanekeeper.settings().keySet().stream(),
                Stream.of(RemovedSetting.values()).map(RemovedSetting::key))
            .toList();
    for (String setting : settings) {
      ConfigurationPropertyName name = scope.append(setting);
      // A list would lose the spaces after the commas in an SQL literal.
      BindResult<String> text =
          setting.equals("sql-filter")
              ? binder.bind(name, Bindable.of(String.class))
              : binder
                  .bind(name, Bindable.listOf(String.class))
                  .map(values -> String.join(",", values));
      if (text.isBound() && !isReset(name, text.get())) {
        boolean isOff = NAMES_WITH_OFF.contains(setting) && text.get().equals("false");
        target.set(setting, isOff ? "off" : text.get(), spelling(name));
      }
    }
    // Pass unknown property names to the engine too. It reports them, and suggests the most
    // similar valid names.
    for (ConfigurationPropertyName name :
        unknown(scope, Stream.concat(settings.stream(), otherNames).map(scope::append).toList())) {
      target.set(name.subName(scope.getNumberOfElements()).toString(), "", spelling(name));
    }
  }

  private List<ConfigurationPropertyName> unknown(
      ConfigurationPropertyName scope, List<ConfigurationPropertyName> known) {
    // Do not report unknown environment variables and system properties. They may be meant for
    // other programs, such as worker.jar.
    UnboundElementsSourceFilter isApplicationSource = new UnboundElementsSourceFilter();
    List<ConfigurationPropertyName> unknown = new ArrayList<>();
    for (ConfigurationPropertySource source : sources) {
      if (source instanceof IterableConfigurationPropertySource names
          && isApplicationSource.apply(source)) {
        names.stream()
            .filter(scope::isAncestorOf)
            .filter(name -> !isBlank(source.getConfigurationProperty(name))) // An empty section.
            .filter(name ->
                known.stream().noneMatch(each -> each.equals(name) || each.isAncestorOf(name)))
            .forEach(unknown::add);
      }
    }
    return unknown;
  }

  /** Returns a name as the user wrote it, such as {@code LANEKEEPER_MAX_ATTEMPTS}. */
  private String spelling(ConfigurationPropertyName name) {
    for (ConfigurationPropertySource source : sources) {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (property != null && property.getOrigin() instanceof PropertySourceOrigin origin) {
        return origin.getPropertyName();
      }
    }
    return name.toString();
  }
}
