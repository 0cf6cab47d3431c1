package dev.lanekeeper.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An empty value counts as not set, because Compose passes unset variables that way. */
class EmptyPropertiesTest {
  @Test
  void emptyVariableDoesNotHideTheFile() {
    LanekeeperProperties properties =
        properties(
            Map.of("LANEKEEPER_SCHEMA", "", "LANEKEEPER_CONSUMERS_SHOP_TAGS", ""),
            Map.of("lanekeeper.schema", "own", "lanekeeper.consumers.shop.tags", "paid"));

    assertThat(properties.find("schema", String.class)).contains("own");
    assertThat(properties.find("consumers.shop.tags", String.class)).contains("paid");
  }

  @Test
  void emptyPlaceholderIsNotSet() {
    assertThat(
            properties(Map.of(), Map.of("lanekeeper.endpoints", "${PROXY:}"))
                .find("endpoints", String.class))
        .isEmpty();
  }

  @Test
  void fileCanClearACommonSettingForOneConsumer() {
    assertThat(
            properties(Map.of(), Map.of("lanekeeper.consumers.shop.ignore-types", ""))
                .find("consumers.shop.ignore-types", String.class))
        .contains("");
  }

  private static LanekeeperProperties properties(
      Map<String, Object> variables, Map<String, Object> file) {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
    environment.getPropertySources().addLast(new MapPropertySource("file", file));
    return new LanekeeperProperties(environment);
  }
}
