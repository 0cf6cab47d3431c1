package dev.lanekeeper.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.core.env.StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

import dev.lanekeeper.engine.Lanekeeper;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A removed setting stops the start, even as a variable, whose unknown names are ignored. */
class RemovedPropertiesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "lanekeeper.admin-endpoint",
        "lanekeeper.consumers.points.adminEndpoint",
        "LANEKEEPER_ADMIN_ENDPOINT",
        "LANEKEEPER_ADMINENDPOINT",
        "LANEKEEPER_CONSUMERS_POINTS_ADMINENDPOINT"
      })
  void removedSettingIsRefusedWithItsSuccessor(String name) {
    Map<String, Object> given = Map.of(name, "localhost:9876");
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            name.startsWith("LANEKEEPER")
                ? new SystemEnvironmentPropertySource(
                    SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, given)
                : new MapPropertySource("application", given));
    LanekeeperProperties properties = new LanekeeperProperties(environment);
    Lanekeeper.Builder builder = Lanekeeper.builder(new DriverManagerDataSource());

    properties.configure(builder);
    builder.consumer(
        "shop",
        "points",
        consumer ->
            properties.configure(consumer.handler((_, _) -> Optional.empty()), "points", "shop"));

    assertThatThrownBy(builder::build).hasMessageContainingAll(name, "removed, use name-server");
  }
}
