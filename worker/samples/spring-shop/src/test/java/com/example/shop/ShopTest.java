package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testkit.SentMessage;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs the shop's beans in the real engine, without a broker. */
@SpringBootTest(properties = "lanekeeper.auto-startup=false")
class ShopTest {
  @Autowired Checkout checkout;
  @Autowired Accounts accounts;
  private final TestConsumer points;

  ShopTest(@Autowired Lanekeeper lanekeeper) {
    points = TestConsumer.of(lanekeeper, "points");
  }

  @Test
  void purchaseCountsOnceDespiteAFailureAndARepeat() {
    TestMessage purchase =
        TestMessage.event(
            "ada", "purchase", "{\"id\": \"book\", \"customer\": \"ada\", \"euros\": 30}");

    points.failBeforeCommit(purchase);
    points.deliver(purchase);
    points.deliver(purchase);

    assertThat(accounts.entries("ada")).containsExactly(30);
  }

  @Test
  void checkoutSendsAnEventForEachChange() {
    Order lamp = new Order("lamp", "bob", 45);

    checkout.pay(lamp);
    checkout.refund(lamp);
    checkout.refund(lamp);

    assertThat(points.sent("shop")).map(SentMessage::type).containsExactly("purchase", "refund");
  }
}
