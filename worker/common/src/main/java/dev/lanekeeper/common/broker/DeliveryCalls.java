package dev.lanekeeper.common.broker;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * The calls that a consumer can make for a received message. A returned future may never complete
 * if the client is closed meanwhile, so wait with {@link ClientCalls#await}. Thread-safe.
 */
public interface DeliveryCalls {
  /** Acknowledges the message. */
  CompletableFuture<Void> acknowledgeAsync(MessageView message);

  /** Sets how long from now the broker waits before it delivers the message again. */
  CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration invisibleTime);
}
