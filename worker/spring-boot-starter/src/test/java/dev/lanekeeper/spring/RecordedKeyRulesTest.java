package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.Message;
import org.junit.jupiter.api.Test;

class RecordedKeyRulesTest {
  private final String url = TestApplications.newH2Url() + ";DB_CLOSE_DELAY=-1";

  @LaneListener(topic = "orders", consumerGroup = "Shop_Group")
  static class Orders {
    @LaneHandler("paid")
    void paid(Message message) {}
  }

  @Test
  void applicationThatHasLostARuleStartsWithThePrintedProperty() {
    String printed = "lanekeeper.consumers.Shop_Group.dedup-key=key";
    start("lanekeeper.dedup-key=key");

    assertThatThrownBy(this::start).hasStackTraceContaining("set:\n  " + printed + "\n");

    start(printed);
  }

  private void start(String... properties) {
    TestApplications.withoutJpa(Orders.class)
        .properties("spring.datasource.url=" + url, "lanekeeper.local-delivery=true")
        .properties(properties)
        .run("--lanekeeper.auto-startup=true")
        .close();
  }
}
