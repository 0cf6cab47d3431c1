package dev.lanekeeper.spring.autoconfigure;

import static dev.lanekeeper.spring.TestApplications.withJpa;
import static dev.lanekeeper.spring.TestApplications.withoutJpa;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.OutboxTemplate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.MessageListener;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQReplyListener;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the starter reads at the start, and what it reports about mistakes. */
class SetupTest {
  static class JdbcManager {
    @Bean
    PlatformTransactionManager transactionManager(DataSource dataSource) {
      return new JdbcTransactionManager(dataSource);
    }
  }

  static class ForeignManager {
    @Bean
    PlatformTransactionManager transactionManager() {
      return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:other"));
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "points", groupKey = "customer")
  static class WrongKey {
    @LaneHandler
    void on() {}
  }

  static class TwoPayloads {
    @LaneHandler
    void on(String first, String second) {}
  }

  static class SameType {
    @LaneHandler("a")
    void first() {}

    @LaneHandler("a")
    void second() {}
  }

  @RocketMQMessageListener(topic = "shop", consumerGroup = "points")
  @LaneListener(topic = "shop", consumerGroup = "points")
  static class BothAnnotations {}

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class Replying implements RocketMQReplyListener<String, String> {
    @Override
    public String onMessage(String request) {
      return request;
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  static class BatchWithoutTransaction {
    @LaneHandler(batch = true)
    void on(List<String> bodies) {}
  }

  @Test
  void featuresOfRocketMqSpringThatCannotBeHonouredStopTheStart() {
    assertThat(analysis(withoutJpa(BothAnnotations.class)))
        .contains("BothAnnotations has both", "Remove @RocketMQMessageListener");
    assertThat(analysis(withoutJpa(Replying.class))).contains("sends no replies");
  }

  @Test
  void batchWithoutTransactionStopsTheStart() {
    assertThat(analysis(withoutJpa(BatchWithoutTransaction.class)))
        .contains("Remove transactional = false");
  }

  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  static class StepOne {
    final CompletableFuture<String> called = new CompletableFuture<>();

    @LaneHandler
    void on(String body) {
      called.complete(body);
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class StepTwo {
    @LaneHandler
    void on() {}
  }

  static class Sending {
    @Bean
    Optional<OutboxTemplate> sender(OutboxTemplate outbox) {
      return Optional.of(outbox);
    }
  }

  @Test
  void ownPoolLeavesThePrimaryDataSourceUntouched() throws Exception {
    try (var context =
        withOwnPool(StepOne.class)
            .run("--lanekeeper.local-delivery=true", "--lanekeeper.auto-startup=true")) {
      Jdbi.create(context.getBean(OwnPool.class).dataSource().orElseThrow())
          .useTransaction(handle ->
              context.getBean(Lanekeeper.class).outbox().send(handle, "shop", "A", "paid", "{}"));

      assertThat(context.getBean(StepOne.class).called).succeedsWithin(Duration.ofSeconds(30));
      assertThat(context.getBean(HikariDataSource.class).getHikariPoolMXBean())
          .as("the primary pool, which starts at its first use")
          .isNull();
    }
  }

  @Test
  void ownPoolRefusesWhatNeedsTheApplicationsTransaction() {
    assertThat(analysis(withOwnPool(StepTwo.class)))
        .contains("lanekeeper.datasource.url", "transactional = false");
    assertThat(analysis(withOwnPool(Sending.class)))
        .contains("lanekeeper.datasource.url", "OutboxTemplate");
  }

  private static SpringApplicationBuilder withOwnPool(Class<?> bean) {
    return withoutJpa(bean)
        .properties(
            "spring.sql.init.mode=never",
            "lanekeeper.datasource.url=jdbc:h2:mem:" + bean.getSimpleName() + ";MODE=PostgreSQL");
  }

  @Test
  void jpaUnderTheJdbcManagerStopsTheStart() {
    assertThat(analysis(withJpa(JdbcManager.class))).contains("uses JPA", "JpaTransactionManager");
  }

  @Test
  void managerOfAnotherDataSourceStopsTheStart() {
    assertThat(analysis(withoutJpa(ForeignManager.class)))
        .contains("does not manage the primary DataSource");
  }

  @Test
  void errorsNameSettingsAsTheUserWroteThem() {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                Map.of("LANEKEEPER_MAX_HELD", "0", "LANEKEEPER_DB", "for worker.jar")));

    assertThat(
            analysis(
                withoutJpa(WrongKey.class)
                    .environment(environment)
                    .properties("lanekeeper.max-atempts=3", "lanekeeper.relayLease=1s")))
        .contains(
            "unknown setting lanekeeper.max-atempts",
            "max-attempts",
            "lanekeeper.relayLease has to be",
            "LANEKEEPER_MAX_HELD has to be",
            "@LaneListener(groupKey)")
        .doesNotContain("LANEKEEPER_DB");
  }

  @Test
  void unsuitableMethodsAreRefused() {
    try (GenericApplicationContext context = new GenericApplicationContext()) {
      context.refresh();
      Map.of(
              new Object(),
              "has no handler",
              (MessageListener) _ -> ConsumeResult.SUCCESS,
              "does not call consume(MessageView)",
              new TwoPayloads(),
              "at most one payload",
              new SameType(),
              "both handle")
          .forEach((bean, error) ->
              assertThatThrownBy(() -> dispatcherOf(bean, context))
                  .isInstanceOf(SetupException.class)
                  .hasMessageContaining(error));
    }
  }

  @Test
  void oldSpringBootIsRefusedInOneSentence() {
    for (String version : List.of("2.7.18", "3.0.0", "3.4.13")) {
      assertThatThrownBy(() -> BootVersionCheck.check(version))
          .hasMessageStartingWith(
              "Lanekeeper's starter does not support Spring Boot %s; it needs 3.5 or later.",
              version);
    }
    assertThat(new SpringApplication().getInitializers())
        .hasAtLeastOneElementOfType(BootVersionCheck.class);
    List.of("3.5.5", "3.10.1", "4.0.0").forEach(BootVersionCheck::check);
  }

  @Test
  void trustedCertificatesTurnTlsOn() {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("test", Map.of("lanekeeper.tls-ca", "ca.pem")));
    ConfigurationPropertySources.attach(environment);

    assertThat(Tls.of(new LanekeeperProperties(environment).broker(List.of())).caFile())
        .contains(Path.of("ca.pem"));
  }

  /** Only builds the client's configuration, which opens no connection. */
  @ParameterizedTest
  @CsvSource({
    "192.0.2.1:8081, mode, simple, true, true",
    "192.0.2.1:8081, tls-verify, false, true, false",
    "192.0.2.1:8081, tls, false, false, false",
    "192.0.2.1:8081, mode, pull, true, true",
    "127.0.0.1:8081, mode, simple, false, false",
    "127.0.0.1:8081, tls-verify, true, true, true"
  })
  void remoteProxyGetsVerifiedTlsByDefault(
      String endpoints, String name, String value, boolean isEncrypted, boolean verifies) {
    Map<String, Object> properties =
        Map.of("lanekeeper.endpoints", endpoints, "lanekeeper." + name, value);
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
    ConfigurationPropertySources.attach(environment);

    Tls tls = Tls.of(new LanekeeperProperties(environment).broker(List.of()));

    assertThat(tls.isEnabled()).isEqualTo(isEncrypted);
    assertThat(tls.verifies()).isEqualTo(verifies);
  }

  @Test
  void disabledStarterCreatesNoEngine() {
    try (ConfigurableApplicationContext context =
        withoutJpa(WrongKey.class).run("--lanekeeper.enabled=false")) {
      assertThat(context.getBeanNamesForType(Lanekeeper.class)).isEmpty();
    }
  }

  @Test
  void serviceWithoutThePullModuleKeepsItsMode() {
    assertThat(propertiesOf(Map.of("rocketmq.name-server", "ns:9876")).inheritsConnection())
        .isFalse();
  }

  @Test
  void pullModeInheritsThePropertiesOfRocketMqSpringOnlyForTheSameCluster() {
    Map<String, Object> values =
        new TreeMap<>(
            Map.of(
                "lanekeeper.mode",
                "pull",
                "rocketmq.name-server",
                "ns:9876",
                "rocketmq.consumer.namespace",
                "prod",
                "rocketmq.producer.access-key",
                "sender",
                "rocketmq.producer.secret-key",
                "secret"));
    LanekeeperProperties properties = propertiesOf(values);

    assertThat(properties.inheritsConnection()).isTrue();
    assertThat(properties.broker(List.of("consumer", "producer")).getNamespace()).isEqualTo("prod");
    ClientConfiguration relay = properties.broker(List.of("producer", "consumer"));
    assertThat(relay.getNamespace()).isEmpty();
    assertThat(relay.getCredentialsProvider().orElseThrow().getSessionCredentials().getAccessKey())
        .isEqualTo("sender");
    values.put("lanekeeper.name-server", "other:9876");
    assertThat(propertiesOf(values).inheritsConnection()).isFalse();
  }

  private static MethodDispatcher dispatcherOf(Object bean, GenericApplicationContext context) {
    var listener =
        new ListenerBean(
            "listener",
            bean,
            StepTwo.class.getAnnotation(LaneListener.class),
            context.getEnvironment());
    return (MethodDispatcher)
        MethodDispatcher.handlerOf(listener, new JacksonConverter(context), context);
  }

  private static LanekeeperProperties propertiesOf(Map<String, Object> values) {
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", values));
    return new LanekeeperProperties(environment);
  }

  @Test
  void metadataHasEverySettingWithItsDefault() {
    Path file = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    Map<String, Optional<String>> defaults = new TreeMap<>();
    for (JsonNode property : JsonMapper.shared().readTree(file).path("properties")) {
      defaults.put(
          property.path("name").asString().replaceFirst("^lanekeeper\\.", ""),
          property.optional("defaultValue").map(JsonNode::asString));
    }

    assertThat(defaults).as("%s", file).containsAllEntriesOf(Lanekeeper.settings());
    assertThat(defaults.keySet()).containsAll(LanekeeperProperties.STARTER_NAMES);
  }

  /** Returns what the registered analyzer reports about a failed start. */
  private static String analysis(SpringApplicationBuilder application) {
    Throwable failure = catchThrowable(() -> application.run().close());
    FailureAnalysis analysis =
        SpringFactoriesLoader.forDefaultResourceLocation()
            .load(FailureAnalyzer.class, (_, _, _) -> {})
            .stream()
            .filter(LanekeeperFailureAnalyzer.class::isInstance)
            .findFirst()
            .map(analyzer -> analyzer.analyze(failure))
            .orElseThrow(() -> new AssertionError("not analyzed", failure));
    return analysis.getDescription() + analysis.getAction();
  }
}
