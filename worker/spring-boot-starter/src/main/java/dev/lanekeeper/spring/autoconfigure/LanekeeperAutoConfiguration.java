package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.spring.LanekeeperCustomizer;
import dev.lanekeeper.spring.OutboxTemplate;
import dev.lanekeeper.spring.PayloadConverter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * Builds the engine from the application's listeners, properties, data source and transaction
 * manager.
 */
@AutoConfiguration
@Conditional(EnabledCondition.class)
@Import({
  Boot3HealthConfiguration.class,
  Boot4HealthConfiguration.class,
  EndpointConfiguration.class
})
public final class LanekeeperAutoConfiguration {
  private static final Logger log = LoggerFactory.getLogger(LanekeeperAutoConfiguration.class);

  private final ApplicationContext context;
  private final LanekeeperProperties properties;
  private final ListenerDatabases databases;
  private final RocketMqFeatures rocketMq;
  private final OwnPool ownPool;

  LanekeeperAutoConfiguration(ApplicationContext context) {
    this.context = context;
    this.properties = new LanekeeperProperties(context.getEnvironment());
    this.ownPool = OwnPool.of(properties);
    this.rocketMq = new RocketMqFeatures(properties);
    this.databases = new ListenerDatabases(context, Set.copyOf(properties.list("replica-keys")));
  }

  @Bean
  @ConditionalOnMissingBean
  PayloadConverter lanekeeperPayloadConverter() {
    return new JacksonConverter(context);
  }

  @Bean
  OwnPool lanekeeperPool() {
    return ownPool;
  }

  /** Lazy, so that an own pool stops only the start of an application that sends. */
  @Lazy
  @Bean
  @ConditionalOnMissingBean
  OutboxTemplate outboxTemplate(ObjectProvider<Lanekeeper> engine, PayloadConverter converter) {
    ownPool.requireAbsent("OutboxTemplate", "send with a RocketMQ producer");
    if (databases.isPrimarySharded()) {
      throw new SetupException(
          "OutboxTemplate cannot commit together with ShardingSphere's transactions.",
          "Send with a RocketMQ producer.");
    }
    DataSource dataSource = SetupChecks.dataSource(context);
    return new OutboxTemplate(() -> engine.getObject().outbox(), dataSource, converter) {
      @Override
      public long send(OutboxMessage message) {
        databases.requireOutboxDatabase(dataSource);
        return super.send(message);
      }
    };
  }

  /**
   * Creates the engine. Runs after the application's own migrations, because Flyway refuses to run
   * its first migration in a schema that already has tables.
   */
  @Bean
  @ConditionalOnMissingBean
  @DependsOnDatabaseInitialization
  Lanekeeper lanekeeper(
      PayloadConverter converter,
      ObjectProvider<MeterRegistry> registry,
      ObjectProvider<MessageInterceptor> interceptors,
      ObjectProvider<LanekeeperCustomizer> customizers) {
    boolean isLocal = properties.find("local-delivery", Boolean.class).orElse(false);
    if (!isLocal && !properties.inheritsConnection()) { // Pull mode uses no class of gRPC.
      SetupChecks.checkClassPath();
    }
    List<ListenerBean> listeners = ListenerBean.findAll(context);
    Optional<DataSource> separate =
        ownPool.dataSource().or(() -> databases.substituteForShards(listeners));
    DataSource dataSource = separate.orElseGet(() -> SetupChecks.dataSource(context));

    Lanekeeper.Builder builder =
        Lanekeeper.builder(dataSource)
            .connectInBackground(
                properties.find("connect-in-background", Boolean.class).orElse(true))
            .localDelivery(isLocal)
            .settingNames(name -> LanekeeperProperties.PREFIX + name);
    if (separate.isEmpty()) {
      builder.transactions(SpringTransaction.provider(databases.primary()));
      databases.watchTransactions(dataSource);
    }
    properties.connect(builder);
    properties.configure(builder);
    if (properties.find("relay-enabled", Boolean.class).orElse(true)) {
      builder.relay(properties.list("relay-topics").toArray(String[]::new));
    }
    registry.ifUnique(builder::meterRegistry);
    List<MessageInterceptor> interceptorBeans = interceptors.orderedStream().toList();
    builder.interceptor(new SpringTransaction.Separation());
    interceptorBeans.forEach(builder::interceptor);
    for (ListenerBean listener : listeners) {
      if (rocketMq.isEnabled(listener)) {
        builder.consumer(
            listener.topic(),
            listener.consumerGroup(),
            consumer -> configure(consumer, listener, converter, interceptorBeans));
      }
    }
    warnOfUnusedProperties(listeners);
    customizers.orderedStream().forEach(customizer -> customizer.customize(builder));

    Lanekeeper engine = builder.build();
    // Migrate now, because application runners and web requests may use the outbox before the
    // engine starts.
    if (properties
        .find("migrate", Boolean.class)
        .orElseGet(() -> EmbeddedDatabaseConnection.isEmbedded(dataSource))) {
      engine.migrate();
    }
    // Initialize the outbox eagerly. The first call of outbox() borrows a connection from the
    // pool, which should not happen while an application's transaction already holds one.
    engine.outbox();
    return engine;
  }

  private void configure(
      Lanekeeper.ConsumerBuilder consumer,
      ListenerBean listener,
      PayloadConverter converter,
      List<MessageInterceptor> interceptors) {
    rocketMq.check(listener);
    MessageHandler handler = MethodDispatcher.handlerOf(listener, converter, context);
    new AnnotationCheck(listener).check(handler);
    listener.configure(consumer, handler);
    if (listener.isTransactional()) {
      ownPool.requireAbsent(
          "The listener '" + listener.name() + "'", "set @LaneListener(transactional = false)");
      if (handler instanceof MethodDispatcher methods) {
        new AdviceCheck(properties.list("harmless-advice")).check(listener, methods);
      }
      databases
          .of(listener)
          // The engine refuses the shards, instead of using their substitute.
          .or(() ->
              databases.isPrimarySharded() ? Optional.of(databases.primary()) : Optional.empty())
          .ifPresent(
              own -> consumer.dataSource(own.pool()).transactions(SpringTransaction.provider(own)));
    } else {
      consumer.dataSource(
          databases
              .poolOf(listener)
              .or(ownPool::dataSource)
              .orElseGet(() -> databases.primary().fixedPool()));
    }
    rocketMq.inheritNamespace(consumer);
    properties.configure(consumer, listener.consumerGroup(), listener.topic());
    consumer.interceptor(new SpringTransaction.Flush(interceptors));
  }

  private void warnOfUnusedProperties(List<ListenerBean> listeners) {
    // Properties of a consumer group without a listener cause only a warning, because a profile
    // may have switched the listener off.
    List<String> groups = listeners.stream().map(ListenerBean::consumerGroup).toList();
    for (String property : properties.ofOtherConsumers(groups)) {
      log.warn("{} has no effect, because the listeners' consumer groups are {}", property, groups);
    }
    for (String group : Set.copyOf(groups)) {
      List<String> topics =
          listeners.stream()
              .filter(listener -> listener.consumerGroup().equals(group))
              .map(ListenerBean::topic)
              .toList();
      for (String property : properties.ofOtherTopics(group, topics)) {
        log.warn(
            "{} has no effect, because the topics of its consumer group are {}", property, topics);
      }
    }
  }

  @Bean
  LanekeeperLifecycle lanekeeperLifecycle(Lanekeeper engine) {
    return new LanekeeperLifecycle(
        engine,
        context,
        properties.find("auto-startup", Boolean.class).orElse(true),
        ListenerBean.findAll(context).stream()
            .anyMatch(listener ->
                !listener.isTransactional()
                    && properties.isListenerEnabled(listener.consumerGroup(), listener.topic())));
  }
}
