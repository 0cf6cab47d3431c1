package dev.lanekeeper.spring.autoconfigure;

import static dev.lanekeeper.spring.TestApplications.withJpa;
import static dev.lanekeeper.spring.TestApplications.withoutJpa;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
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

  static class SeparateTransaction {
    @LaneHandler
    @Transactional(propagation = Propagation.REQUIRES_NEW)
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

  record Purchase(int totalCents) {}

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
              new SeparateTransaction(),
              "outside the message's transaction",
              new TwoPayloads(),
              "at most one payload",
              new SameType(),
              "both handle")
          .forEach(
              (bean, error) ->
                  assertThatThrownBy(
                          () ->
                              MethodDispatcher.handlerOf(
                                  bean, JacksonConverters.of(context), context.getEnvironment()))
                      .isInstanceOf(SetupException.class)
                      .hasMessageContaining(error));
    }
  }

  @Test
  void mapperOfJackson3IsUsed() throws IOException {
    try (GenericApplicationContext context = new GenericApplicationContext()) {
      context.registerBean(
          JsonMapper.class,
          () ->
              JsonMapper.builder()
                  .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                  .build());
      context.refresh();

      assertThat(JacksonConverters.of(context).write(new Purchase(5)))
          .asString(UTF_8)
          .contains("total-cents");
    }
  }

  @Test
  void disabledStarterCreatesNoEngine() {
    try (ConfigurableApplicationContext context =
        withoutJpa(WrongKey.class).run("--lanekeeper.enabled=false")) {
      assertThat(context.getBeanNamesForType(Lanekeeper.class)).isEmpty();
    }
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
            .load(FailureAnalyzer.class, (type, name, needsArguments) -> {})
            .stream()
            .filter(LanekeeperFailureAnalyzer.class::isInstance)
            .findFirst()
            .map(analyzer -> analyzer.analyze(failure))
            .orElseThrow(() -> new AssertionError("not analyzed", failure));
    return analysis.getDescription() + analysis.getAction();
  }
}
