package com.example.shop;

import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;

/**
 * Gives one loyalty point per euro. Messages from the outbox already carry their message group,
 * dedup key and sequence number, so {@code @LaneListener} need not say where to find them.
 */
@LaneListener(topic = "${shop.topic}", consumerGroup = "points")
class Points {
  private final Accounts accounts;

  Points(Accounts accounts) {
    this.accounts = accounts;
  }

  @LaneHandler("purchase")
  void credit(Order order) {
    accounts.add(order.customer(), order.euros());
  }

  @LaneHandler("refund")
  void debit(Order order) {
    accounts.add(order.customer(), -order.euros());
  }
}
