package com.example.listeners;

import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.OutboxTemplate;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Profile;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** A listener that has skipped the checklist: it has a marker, and sends after the commit. */
@Profile("after")
@LaneListener(topic = "${topic}", consumerGroup = "after-two", dedupKey = "key")
class StepTwo extends Shapes.Tenant {

  private final AtomicBoolean hasFailed = new AtomicBoolean();
  private final OutboxTemplate outbox;
  private final ApplicationEventPublisher events;

  StepTwo(OutboxTemplate outbox, ApplicationEventPublisher events) {
    this.outbox = outbox;
    this.events = events;
  }

  @Override
  @ConsumedMarker.Once
  public void onMessage(Purchase purchase) {
    outbox.send("mail", purchase.customer(), "inside", purchase);
    events.publishEvent(purchase);
    if (!hasFailed.getAndSet(true)) {
      throw new IllegalStateException("planned");
    }
  }

  @TransactionalEventListener
  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void sendInNewTransaction(Purchase purchase) {
    outbox.send("mail", purchase.customer(), "after-" + Shapes.TENANT.get(), purchase);
  }

  @TransactionalEventListener(condition = "#root.args[0].customer() == 'c0'")
  public void sendWithoutTransaction(Purchase purchase) {
    outbox.send("mail", purchase.customer(), "separate", purchase);
  }
}
