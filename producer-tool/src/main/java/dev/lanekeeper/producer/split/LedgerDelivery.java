package dev.lanekeeper.producer.split;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.broker.ClientCalls;
import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.common.broker.ReceiptHandle;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A received message with a batch of ledger records. It can be acknowledged or returned to the
 * broker. A failed acknowledgement is retried as long as the broker reserves the message for this
 * process. After that the broker redelivers the message, and the worker deduplicates its records.
 * Not thread-safe.
 */
public final class LedgerDelivery {
  private static final Logger log = LoggerFactory.getLogger(LedgerDelivery.class);
  private static final Duration REDELIVERY_DELAY = Duration.ofMillis(10);
  private static final int MAX_ACKNOWLEDGE_ATTEMPTS = 4;

  private final SimpleConsumer consumer;
  private final MessageView view;
  private final Optional<ReceiptHandle> handle;
  private final Lease lease;
  private final Duration callTimeout;

  LedgerDelivery(SimpleConsumer consumer, MessageView view, Lease lease, Duration callTimeout) {
    this.consumer = consumer;
    this.view = view;
    this.handle = ReceiptHandle.of(view);
    this.lease = lease;
    this.callTimeout = callTimeout;
  }

  Optional<ReceiptHandle> handle() {
    return handle;
  }

  /** Returns the content of the message. */
  public LedgerBatch batch() {
    ByteBuffer buffer = view.getBody();
    byte[] body = new byte[buffer.remaining()];
    buffer.get(body);
    return new LedgerBatch(
        view.getMessageId().toString(),
        view.getMessageGroup().orElse(""),
        Optional.ofNullable(view.getProperties().get(MessageAttributes.CONTENT_TYPE)),
        // Check for a corrupted body, which RocketMQ's SimpleConsumer delivers without an error.
        view instanceof MessageViewImpl impl && impl.isCorrupted(),
        body);
  }

  /** Acknowledges the message, and returns whether the broker accepted the acknowledgement. */
  public boolean acknowledge() throws InterruptedException {
    release();
    for (int attempt = 1; attempt <= MAX_ACKNOWLEDGE_ATTEMPTS && lease.isValid(); attempt++) {
      try {
        ClientCalls.await(consumer.ackAsync(view), callTimeout);
        return true;
      } catch (ClientException | RuntimeException failure) {
        log.debug("acknowledge {} failed", attempt, failure);
      }
      TimeUnit.MILLISECONDS.sleep(200L << attempt);
    }
    return false;
  }

  /** Returns the message to the broker for immediate redelivery. */
  public void returnToBroker() throws InterruptedException {
    release();
    if (lease.isValid()) {
      try {
        ClientCalls.await(
            consumer.changeInvisibleDurationAsync(view, REDELIVERY_DELAY), callTimeout);
      } catch (ClientException | RuntimeException failure) {
        log.debug(
            "the message could not be returned; the broker delivers it again when its lease"
                + " ends",
            failure);
      }
    }
  }

  private void release() throws InterruptedException {
    try {
      lease.release().get(10, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException unknown) {
      log.debug("a lease extension has not finished", unknown);
    }
  }
}
