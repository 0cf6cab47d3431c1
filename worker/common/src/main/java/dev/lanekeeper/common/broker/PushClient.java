package dev.lanekeeper.common.broker;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * A consumer that keeps one receive call open for each queue of a topic. Any call can get messages
 * of any queue. The listener must extend their leases. Thread-safe.
 */
public interface PushClient extends DeliveryCalls, AutoCloseable {
  /** One receive call, which ends with one of {@link #received} and {@link #failed}. */
  interface Call {
    /** Returns the most messages that the call may request. */
    int size();

    /**
     * Accepts a received shipment, and must not block. The next receive call for the same queue
     * starts after the returned future has completed.
     */
    CompletableFuture<Void> received(List<MessageView> shipment);

    void failed(Throwable cause);
  }

  /** Controls the calls to the RocketMQ proxy. */
  interface Listener {
    /**
     * Returns the next receive call, or empty if none may start. The client then asks again
     * shortly.
     *
     * @param queue a key that is equal for all calls of one queue
     */
    Optional<Call> startReceive(Object queue);

    /**
     * Waits until all received messages have been acknowledged or returned to the broker. A client
     * that is shutting down stays connected until this method returns.
     */
    void awaitAnswers();
  }

  /**
   * Connects and starts to receive. Throws the same exceptions as {@code
   * PushConsumerBuilder.build()}.
   */
  void connect();

  /** Returns how often the proxy delivers a message; zero until it has reported that. */
  int maxDeliveries();

  /** Waits for the open receive calls, which can still get messages, and disconnects. */
  @Override
  void close();
}
