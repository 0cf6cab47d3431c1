package com.example.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.hook.ConsumeMessageContext;
import org.apache.rocketmq.client.hook.ConsumeMessageHook;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQPushConsumerLifecycleListener;
import org.springframework.beans.factory.annotation.Autowired;

/** The code of listeners, which is the same {@link Before} the switch and in {@link StepOne}. */
public final class Shapes {

  static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  private Shapes() {}

  abstract static class Shape {
    @Autowired Records records;

    void callService() {
      if (records.count("service", "up") == 0) {
        throw new IllegalStateException("the called service is down");
      }
    }
  }

  /** Has a marker, and catches the failure of a transaction. */
  public static class Caught extends Shape implements RocketMQListener<Purchase> {

    @Override
    @ConsumedMarker.Once
    public void onMessage(Purchase purchase) {
      try {
        records.addAndFail("caught", purchase);
      } catch (IllegalStateException failure) {
        records.add("caught", purchase, failure.getMessage());
      }
    }
  }

  /** Has a marker, and five transient failures. */
  public static class Flaky extends Shape implements RocketMQListener<Purchase> {
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();

    @Override
    @ConsumedMarker.Once
    public void onMessage(Purchase purchase) {
      if (calls.incrementAndGet() % 7 == 0 && failures.incrementAndGet() <= 5) {
        records.addAndFail("flaky", purchase);
      }
      records.add("flaky", purchase, "");
    }
  }

  /** Has a lock around a transaction. */
  public static class Locked extends Shape implements RocketMQListener<Purchase> {

    @Override
    public synchronized void onMessage(Purchase purchase) {
      records.increment("locked");
    }
  }

  /** Notifies a receiver in another thread, which reads what the transaction has written. */
  public static class Sending extends Shape implements RocketMQListener<Purchase> {

    @Override
    public void onMessage(Purchase purchase) {
      records.add("written", purchase, "");
      int seen =
          CompletableFuture.supplyAsync(() -> records.count("written", purchase.customer())).join();
      records.add("sending", purchase, seen);
    }
  }

  /** Changes a row in a new transaction, just after it has written that row. */
  public static class Nested extends Shape implements RocketMQListener<Purchase> {

    @Override
    public void onMessage(Purchase purchase) {
      records.visit(purchase.customer());
      records.visitSeparately(purchase.customer());
      records.add("nested", purchase, "");
    }
  }

  /** Makes a call of 200 ms to a service that is down at first. */
  public static class Calling extends Shape implements RocketMQListener<Purchase> {

    @Override
    public void onMessage(Purchase purchase) {
      callService();
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      records.add("calling", purchase, "");
    }
  }

  /** Takes the whole message, and calls the same service. */
  public static class Whole extends Shape implements RocketMQListener<MessageExt> {

    @Override
    public void onMessage(MessageExt message) {
      callService();
      List<Object> fields =
          List.of(
              message.getTopic(),
              message.getMsgId(),
              message.getTags(),
              message.getKeys(),
              message.getUserProperty("tenant"),
              message.getBornTimestamp(),
              message.getBrokerName(),
              message.getQueueOffset(),
              new String(message.getBody(), UTF_8));
      records.add("whole", "queue " + message.getQueueId(), fields.toString());
    }
  }

  /** Casts its payload. */
  public static class Untyped extends Shape implements RocketMQListener<Object> {

    @Override
    public void onMessage(Object body) {
      records.add("untyped", (String) body, "");
    }
  }

  /** Reads the tenant of its thread. */
  public static class Tenant extends Shape implements RocketMQListener<Purchase> {

    @Override
    public void onMessage(Purchase purchase) {
      records.add("tenant", purchase, TENANT.get());
    }
  }

  /** Sets the tenant with a hook of the client. */
  public static class TenantWithHook extends Tenant
      implements RocketMQPushConsumerLifecycleListener, ConsumeMessageHook {

    @Override
    public void prepareStart(DefaultMQPushConsumer consumer) {
      consumer.registerConsumeMessageHook(this);
    }

    @Override
    public String hookName() {
      return "tenant";
    }

    @Override
    public void consumeMessageBefore(ConsumeMessageContext context) {
      TENANT.set(context.getMsgList().getFirst().getUserProperty("tenant"));
    }

    @Override
    public void consumeMessageAfter(ConsumeMessageContext context) {
      TENANT.remove();
    }
  }

  /** Is switched off by a property. */
  public static class Disabled extends Shape implements RocketMQListener<Purchase> {

    @Override
    public void onMessage(Purchase purchase) {
      records.add("disabled", purchase, "");
    }
  }

  /** Ends the process after its second commit. */
  public static class Crash extends Shape implements RocketMQListener<String> {

    @Override
    public void onMessage(String body) {
      records.add("crash", "all", body);
      if (records.count("crash", "all") == 2) {
        Runtime.getRuntime().halt(1);
      }
    }
  }
}
