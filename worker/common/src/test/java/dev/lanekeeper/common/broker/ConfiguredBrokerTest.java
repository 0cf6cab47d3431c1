package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ConfiguredBrokerTest {
  @Test
  void olderClientIsRefused() {
    ConfiguredBroker.requireSupportedClient("5.10.0");
    assertThatThrownBy(() -> ConfiguredBroker.requireSupportedClient("5.0.7"))
        .hasMessageContaining("5.0.7 is on the class path; declare version");
  }
}
