package com.example.shop;

import dev.lanekeeper.spring.OutboxTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Changes orders. Each change commits together with its event. */
@Service
class Checkout {
  private final Orders orders;
  private final OutboxTemplate outbox;
  private final String topic;

  Checkout(Orders orders, OutboxTemplate outbox, @Value("${shop.topic}") String topic) {
    this.orders = orders;
    this.outbox = outbox;
    this.topic = topic;
  }

  @Transactional
  void pay(Order order) {
    orders.save(order);
    outbox.send(topic, order.customer(), "purchase", order);
  }

  @Transactional
  void refund(Order order) {
    if (orders.delete(order)) {
      outbox.send(topic, order.customer(), "refund", order);
    }
  }
}
