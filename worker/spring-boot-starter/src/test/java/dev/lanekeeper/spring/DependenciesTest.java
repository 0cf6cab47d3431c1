package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class path of this test has every dependency of the starter, the engine and the test kit. */
class DependenciesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.apache.rocketmq.client.producer.DefaultMQProducer",
        "org.apache.rocketmq.remoting.RPCHook"
      })
  void librariesDoNotBringTheClassicClient(String name) {
    assertThat(ClassLoader.getSystemResource(name.replace('.', '/') + ".class")).isNull();
  }
}
