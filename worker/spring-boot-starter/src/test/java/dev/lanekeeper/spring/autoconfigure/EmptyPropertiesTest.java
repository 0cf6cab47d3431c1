package dev.lanekeeper.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.TestApplications;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An empty value in a file clears a setting. An empty variable counts as not set, because Compose
 * passes unset variables that way.
 */
class EmptyPropertiesTest {
  @LaneListener(topic = "shop", consumerGroup = "shop", dedupKey = "message-id")
  static class Refunds {
    private final List<String> bodies = new ArrayList<>();

    @LaneHandler("refund")
    void refund(String body) {
      bodies.add(body);
    }
  }

  @Test
  void profileClearsTheSettingsOfTheBaseFile(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("application.yml"),
        """
        lanekeeper:
          ignore-types: [refund]
          tags: [purchase]
          schema: elsewhere
          max-attempts: 0
        """);
    Files.writeString(
        folder.resolve("application-all.yml"),
        """
        lanekeeper:
          ignore-types: []
          tags: []
          sql-filter: amount > 0 # Refused together with tags.
          schema: ""
          max-attempts:
          datasource:
        """);

    try (ConfigurableApplicationContext context =
        TestApplications.withoutJpa(Refunds.class)
            .profiles("all")
            .run("--spring.config.additional-location=" + folder.toUri())) {
      TestConsumer.of(context.getBean(Lanekeeper.class), "shop")
          .deliver(TestMessage.plain("ada", "refund", "7.50"));

      assertThat(context.getBean(Refunds.class).bodies).containsExactly("7.50");
      assertThat(
              context
                  .getBean(JdbcTemplate.class)
                  .queryForList("select fate from inbox", String.class))
          .containsExactly("applied");
    }
  }

  @Test
  void emptyVariableDoesNotHideTheFile() {
    LanekeeperProperties properties =
        properties(
            Map.of("LANEKEEPER_SCHEMA", "", "LANEKEEPER_CONSUMERS_SHOP_TAGS", ""),
            List.of(Map.of("lanekeeper.schema", "own", "lanekeeper.consumers.shop.tags", "paid")));

    assertThat(properties.find("schema", String.class)).contains("own");
    assertThat(properties.find("consumers.shop.tags", String.class)).contains("paid");
  }

  @ParameterizedTest
  @CsvSource({
    "endpoints, '${PROXY:}', base",
    "endpoints, '', ",
    "namespace, '', ''",
    "consumers.shop.ignore-types, '', ''"
  })
  void emptyValueHidesTheBaseFileButAnEmptyPlaceholderDoesNot(
      String name, String inProfile, String expected) {
    String property = LanekeeperProperties.PREFIX + name;
    LanekeeperProperties properties =
        properties(Map.of(), List.of(Map.of(property, inProfile), Map.of(property, "base")));

    assertThat(properties.find(name, String.class).orElse(null)).isEqualTo(expected);
  }

  @Test
  void emptyPlaceholderInAListDoesNotHideTheLaterElements() {
    Map<String, Object> file =
        Map.of(
            "lanekeeper.ignore-types[0]", "${FIRST:}",
            "lanekeeper.ignore-types[1]", "audit",
            "lanekeeper.ignore-types[2]", "${LAST:}");

    assertThat(properties(Map.of(), List.of(file)).list("ignore-types")).endsWith("audit");
  }

  /** Returns the properties of variables and files. The first file overrides the others. */
  private static LanekeeperProperties properties(
      Map<String, Object> variables, List<Map<String, Object>> files) {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
    files.forEach(file ->
        environment.getPropertySources().addLast(new MapPropertySource(file.toString(), file)));
    return new LanekeeperProperties(environment);
  }
}
