package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.validation.annotation.Validated;

/** Listeners whose messages share a transaction. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BatchListenerIT {

  @AutoClose
  private final ConfigurableApplicationContext context =
      TestApplications.withoutJpa(Calls.class, Batches.class, Sharing.class)
          .properties("lanekeeper.dedup-key=message-id")
          .run();

  private final List<String> calls = context.getBean(Calls.class).list;

  record Purchase(@Positive int cents) {}

  static class Calls {
    final List<String> list = new ArrayList<>();
  }

  @Validated
  @LaneListener(topic = "shop", consumerGroup = "batches")
  static class Batches {
    private final List<String> calls;

    Batches(Calls calls) {
      this.calls = calls.list;
    }

    @LaneHandler(value = "purchase", batch = true)
    void purchases(List<@Valid Purchase> purchases, List<Message> messages) {
      calls.add(messages.get(0).messageGroup() + purchases.stream().map(Purchase::cents).toList());
    }

    @LaneHandler("refund")
    void refund(Purchase purchase) {
      calls.add("refund " + purchase.cents());
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "sharing", messagesPerTransaction = "2")
  static class Sharing {
    private final List<String> calls;

    Sharing(Calls calls) {
      this.calls = calls.list;
    }

    @LaneHandler
    void purchase(Purchase purchase) {
      calls.add("handle " + purchase.cents());
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              calls.add("committed " + purchase.cents());
            }
          });
    }
  }

  @BeforeEach
  void reset() {
    calls.clear();
  }

  @Test
  void batchMethodGetsRunsOfItsTypeInOrder() {
    consumer("batches")
        .deliverAll(
            List.of(
                message("ada", "purchase", 1),
                message("ada", "purchase", 2),
                message("ada", "refund", 3),
                message("ada", "purchase", 4)));

    assertThat(calls).containsExactly("ada[1, 2]", "refund 3", "ada[4]");
  }

  @Test
  void invalidPayloadParksOnlyItsGroupWithoutRetries() {
    TestConsumer consumer = consumer("batches");

    assertThat(
            consumer.deliverAll(
                List.of(message("bob", "purchase", -1), message("eve", "purchase", 1))))
        .containsExactly(DeliveryResult.PARKED, DeliveryResult.APPLIED);

    assertThat(consumer.failures()).singleElement().asString().contains("the payload is not valid");
  }

  @Test
  void attributeOfTheListenerLetsMessagesShareATransaction() {
    consumer("sharing")
        .deliverAll(List.of(message("ada", "purchase", 1), message("bob", "purchase", 2)));

    assertThat(calls).containsExactly("handle 1", "handle 2", "committed 1", "committed 2");
  }

  private TestConsumer consumer(String group) {
    return TestConsumer.of(context.getBean(Lanekeeper.class), group);
  }

  private static TestMessage message(String group, String type, int cents) {
    return TestMessage.plain(group, type, "{\"cents\":" + cents + "}");
  }
}
