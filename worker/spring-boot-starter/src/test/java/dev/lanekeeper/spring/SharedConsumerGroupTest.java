package dev.lanekeeper.spring;

import static dev.lanekeeper.testkit.DeliveryResult.APPLIED;
import static dev.lanekeeper.testkit.DeliveryResult.DUPLICATE;
import static dev.lanekeeper.testkit.DeliveryResult.HELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Listeners of different topics have one consumer group. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedConsumerGroupTest {
  @AutoClose
  private final ConfigurableApplicationContext context =
      TestApplications.withoutJpa(Orders.class, Refunds.class)
          .properties(
              "lanekeeper.consumers.shop.ignore-types=audit",
              "lanekeeper.consumers.shop.topics.refunds.sequence-rule=none",
              "lanekeeper.consumers.shop.topics.refunds.sql-filter=city IN ('a, b', 'c')")
          .run();

  private final Lanekeeper keeper = context.getBean(Lanekeeper.class);
  private final TestConsumer orders = TestConsumer.of(keeper, "orders", "shop");
  private final TestConsumer refunds = TestConsumer.of(keeper, "refunds", "shop");

  /** Calls a service, and sends an event whose id is derived from the message. */
  static class Caller implements EffectHandler {
    final List<IdempotencyKey> keys = new ArrayList<>();
    private final OutboxTemplate outbox;

    Caller(OutboxTemplate outbox) {
      this.outbox = outbox;
    }

    @Override
    public Optional<String> call(Message message, IdempotencyKey key) {
      keys.add(key);
      return Optional.empty();
    }

    @Override
    public Optional<String> settle(Message message, Optional<String> result, Handle handle) {
      outbox.send("out", message.messageGroup(), "called", "{}");
      return Optional.empty();
    }
  }

  @LaneListener(topic = "orders", consumerGroup = "shop", sqlFilter = "region = 'eu'")
  static class Orders extends Caller {
    Orders(OutboxTemplate outbox) {
      super(outbox);
    }
  }

  @LaneListener(topic = "refunds", consumerGroup = "shop")
  static class Refunds extends Caller {
    Refunds(OutboxTemplate outbox) {
      super(outbox);
    }
  }

  @Test
  void equalEventsOfTwoTopicsAreDifferentMessages() {
    TestMessage event = TestMessage.event("equal", "paid", "{}").withSequence(1);

    assertThat(List.of(orders.deliver(event), refunds.deliver(event))).containsOnly(APPLIED);
    assertThat(List.of(orders.deliver(event), refunds.deliver(event))).containsOnly(DUPLICATE);

    assertThat(context.getBean(Orders.class).keys)
        .hasSize(1)
        .doesNotContainAnyElementsOf(context.getBean(Refunds.class).keys);
    assertThat(orders.sent("out"))
        .filteredOn(sent -> sent.messageGroup().equals("equal"))
        .hasSize(2);
  }

  @Test
  void eachTopicHasItsOwnRules() {
    TestMessage early = TestMessage.event("early", "paid", "{}").withSequence(5);

    assertThat(orders.deliver(early)).isEqualTo(HELD);
    assertThat(refunds.deliver(early)).isEqualTo(APPLIED);
    assertThat(
            context
                .getBean(JdbcTemplate.class)
                .queryForList(
                    "select setting from consumer_rule where name in ('tags', 'ignore-types')"
                        + " order by consumer_group, name",
                    String.class))
        .containsExactly("audit", "SQL92: region = 'eu'", "audit", "SQL92: city IN ('a, b', 'c')");
  }

  @Test
  void consumerGroupAloneNamesNoConsumer() {
    assertThatThrownBy(() -> keeper.consumer("shop")).hasMessageContaining("name one of them");
  }
}
