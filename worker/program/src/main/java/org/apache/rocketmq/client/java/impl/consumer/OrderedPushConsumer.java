package org.apache.rocketmq.client.java.impl.consumer;

import apache.rocketmq.v2.AckMessageRequest;
import apache.rocketmq.v2.AckMessageResponse;
import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.Settings;
import apache.rocketmq.v2.Status;
import dev.lanekeeper.program.broker.ClientCalls;
import dev.lanekeeper.program.broker.DeliveryCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import net.javacrumbs.futureconverter.java8guava.FutureConverter;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.MessageListener;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.client.java.rpc.RpcFuture;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * A PushConsumer of one topic that requests an {@link OrderedSubscription}, and exposes the receive
 * calls and acknowledgements that the client makes by itself. Thread-safe.
 */
@NullMarked
public final class OrderedPushConsumer extends PushConsumerImpl implements DeliveryCalls {
  // The defaults of the client's builder.
  private static final int MAX_CACHED_MESSAGES = 4096;
  private static final int MAX_CACHED_BYTES = 64 << 20;

  /** Consumes messages and observes the calls to the proxy. Only {@code consume} may block. */
  public interface Listener extends MessageListener {
    void receiveStarted();

    void receiveFailed(Throwable cause);

    /**
     * Selects the messages of a batch that go to {@code consume}. The listener is responsible for
     * the others. The next receive call waits for the result.
     */
    CompletableFuture<List<MessageView>> received(List<MessageView> batch, DeliveryCalls calls);

    /** Called for each attempt to acknowledge a message. */
    void acknowledging(MessageView message, CompletableFuture<Void> result);
  }

  private final ReceivePacer pacer = new ReceivePacer();
  private final Listener listener;
  private final PushSubscriptionSettings settings;

  private OrderedPushConsumer(
      ClientConfiguration configuration,
      String group,
      String topic,
      FilterExpression filter,
      int threads,
      Optional<Duration> longPoll,
      Listener listener) {
    super(
        configuration,
        group,
        Map.of(topic, filter),
        listener,
        MAX_CACHED_MESSAGES,
        MAX_CACHED_BYTES,
        threads,
        /* enableFifoConsumeAccelerator= */ true);
    this.listener = listener;
    this.settings =
        new PushSubscriptionSettings(
            configuration, clientId, clientType(), endpoints, group, getSubscriptionExpressions()) {
          @Override
          public Settings toProtobuf() {
            return OrderedSubscription.addTo(super.toProtobuf());
          }

          // The client reads this once, possibly while the proxy has wrong settings.
          @Override
          public boolean isFifo() {
            return true;
          }

          @Override
          public Duration getLongPollingTimeout() {
            return longPoll.orElseGet(super::getLongPollingTimeout);
          }
        };
  }

  /**
   * Connects a consumer. Fails in the same way as the client's builder.
   *
   * @param threads how many messages are consumed at the same time
   * @param longPoll how long the proxy waits for a message; empty for the proxy's maximum
   */
  public static OrderedPushConsumer start(
      ClientConfiguration configuration,
      String group,
      String topic,
      FilterExpression filter,
      int threads,
      Optional<Duration> longPoll,
      Listener listener) {
    OrderedPushConsumer consumer =
        new OrderedPushConsumer(configuration, group, topic, filter, threads, longPoll, listener);
    consumer.startAsync().awaitRunning();
    return consumer;
  }

  @Override
  public PushSubscriptionSettings getSettings() {
    return settings;
  }

  @Override
  protected ListenableFuture<ReceiveMessageResult> receiveMessage(
      ReceiveMessageRequest request, MessageQueueImpl queue, Duration longPoll) {
    listener.receiveStarted();
    ListenableFuture<ReceiveMessageResult> call =
        pacer.pace(queue, super.receiveMessage(request, queue, longPoll));
    // Unlike a CompletableFuture, these keep the type of a failure, which decides the client's
    // backoff.
    return Futures.transformAsync(
        Futures.catchingAsync(
            call,
            Throwable.class,
            failure -> {
              listener.receiveFailed(failure);
              return call;
            },
            Runnable::run),
        result -> FutureConverter.toListenableFuture(filter(result)),
        Runnable::run);
  }

  private CompletableFuture<ReceiveMessageResult> filter(ReceiveMessageResult result) {
    return listener
        .received(result.getMessageViews(), this)
        .thenApply(selected -> selected.stream().map(MessageViewImpl.class::cast).toList())
        .thenApply(selected -> new ReceiveMessageResult(result.getEndpoints(), selected));
  }

  @Override
  protected RpcFuture<AckMessageRequest, AckMessageResponse> ackMessage(MessageViewImpl message) {
    RpcFuture<AckMessageRequest, AckMessageResponse> call = super.ackMessage(message);
    listener.acknowledging(message, checked(call, AckMessageResponse::getStatus));
    return call;
  }

  @Override
  public CompletableFuture<Void> acknowledging(MessageView message) {
    return checked(super.ackMessage((MessageViewImpl) message), AckMessageResponse::getStatus);
  }

  /** {@inheritDoc} The proxy does not extend the lease of this message afterwards. */
  @Override
  public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration invisibleTime) {
    MessageViewImpl view = (MessageViewImpl) message;
    return checked(
        changeInvisibleDuration(view, invisibleTime),
        response -> {
          view.setReceiptHandle(response.getReceiptHandle());
          return response.getStatus();
        });
  }

  private static <R> CompletableFuture<Void> checked(
      ListenableFuture<R> call, Function<R, Status> status) {
    return FutureConverter.toCompletableFuture(call)
        .thenApply(status)
        .thenCompose(ClientCalls::resultOf);
  }
}
