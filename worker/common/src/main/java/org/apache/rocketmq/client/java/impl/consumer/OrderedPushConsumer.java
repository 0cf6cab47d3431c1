package org.apache.rocketmq.client.java.impl.consumer;

import apache.rocketmq.v2.AckMessageResponse;
import apache.rocketmq.v2.Code;
import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.Settings;
import apache.rocketmq.v2.Status;
import dev.lanekeeper.common.broker.AnnouncedAddress;
import dev.lanekeeper.common.broker.ClientCalls;
import dev.lanekeeper.common.broker.ProxyChannels;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import net.javacrumbs.futureconverter.java8guava.FutureConverter;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.client.java.route.TopicRouteData;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.apache.rocketmq.shaded.com.google.protobuf.util.Durations;
import org.jspecify.annotations.NullMarked;

/**
 * A PushConsumer of one topic that requests an {@link OrderedSubscription}, and passes each
 * received shipment to a listener, which acknowledges the messages or returns them to the broker.
 * The client's own message listener is not used, because it would block a thread for each waiting
 * message, and its retries and dead-letter queue would break the order.
 *
 * <p>The listener also extends the leases. The proxy would do that for hours, even for a message
 * whose response was lost, and for minutes after the client has died. Thread-safe.
 */
@NullMarked
public final class OrderedPushConsumer extends PushConsumerImpl implements PushClient {
  // The default cache limits of PushConsumerBuilder.
  private static final int MAX_CACHED_MESSAGES = 4096;
  private static final int MAX_CACHED_BYTES = 64 << 20;

  /** A paused queue gets empty results, because the client replaces one whose call never ends. */
  private static final Executor PAUSE_EXECUTOR =
      CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run);

  private final AnnouncedAddress announced = new AnnouncedAddress();
  private final BoundedReceive receive;
  private final Duration invisibleTime;
  private final Map<MessageQueueImpl, Long> shipmentCounts = new ConcurrentHashMap<>();
  private final PushClient.Listener listener;
  private final PushSubscriptionSettings settings;
  private volatile int maxDeliveries;

  /**
   * Creates a consumer that is not connected.
   *
   * @param longPoll how long the proxy waits for a message before it answers a receive call
   * @param invisibleTime the lease of a received message, until the listener changes it
   * @param receiveSize the most messages to request at once; empty for the proxy's choice
   * @param linger how long messages gather before a receive call
   * @param budget limits the received bytes; the listener must release each received message
   */
  public OrderedPushConsumer(
      ClientConfiguration configuration,
      String group,
      String topic,
      FilterExpression filter,
      Duration longPoll,
      Duration invisibleTime,
      OptionalInt receiveSize,
      ReceiveLinger.Intervals linger,
      ReceiveBudget budget,
      PushClient.Listener listener) {
    super(
        configuration,
        group,
        Map.of(topic, filter),
        _ -> ConsumeResult.FAILURE,
        MAX_CACHED_MESSAGES,
        MAX_CACHED_BYTES,
        /* consumptionThreadCount= */ 1,
        /* enableFifoConsumeAccelerator= */ true);
    this.receive = new BoundedReceive(this, linger, budget);
    this.invisibleTime = invisibleTime;
    this.listener = listener;
    this.settings =
        new PushSubscriptionSettings(
            configuration, clientId, clientType(), endpoints, group, getSubscriptionExpressions()) {
          @Override
          public Settings toProtobuf() {
            return OrderedSubscription.addTo(super.toProtobuf());
          }

          @Override
          public void sync(Settings reported) {
            super.sync(reported);
            maxDeliveries = reported.getBackoffPolicy().getMaxAttempts();
          }

          // Ignore the FIFO flag that the proxy reports. The client reads the flag only once, and
          // the proxy may have wrong settings for the consumer group at that moment.
          @Override
          public boolean isFifo() {
            return true;
          }

          @Override
          public int getReceiveBatchSize() {
            return receiveSize.orElseGet(super::getReceiveBatchSize);
          }

          @Override
          public Duration getLongPollingTimeout() {
            return longPoll;
          }
        };
  }

  @Override
  public void connect() {
    ProxyChannels.start(this, announced);
  }

  @Override
  protected void shutDown() throws InterruptedException {
    // The client's shutdown waits for the consumption executor to terminate. This task therefore
    // keeps the connection open while the listener finishes its messages.
    getConsumptionExecutor().execute(listener::awaitAnswers);
    super.shutDown();
  }

  @Override
  public PushSubscriptionSettings getSettings() {
    return settings;
  }

  @Override
  public ListenableFuture<TopicRouteData> onTopicRouteDataFetched(
      String topic, TopicRouteData route) throws ClientException {
    announced.remember(route);
    return super.onTopicRouteDataFetched(topic, route);
  }

  @Override
  protected ListenableFuture<ReceiveMessageResult> receiveMessage(
      ReceiveMessageRequest request, MessageQueueImpl queue, Duration longPoll) {
    Optional<Call> allowed = listener.startReceive(queue);
    if (allowed.isEmpty()) {
      return Futures.submit(
          () -> new ReceiveMessageResult(queue.getBroker().getEndpoints(), List.of()),
          PAUSE_EXECUTOR);
    }
    Call call = allowed.get();
    // The broker treats a receive call with a known attempt id as a retry, and returns the previous
    // shipment again. The client changes its attempt id only after a non-empty result, which it
    // never sees, because dispatch() passes all messages to the listener instead. Append the
    // shipment count, so that the id changes after each shipment.
    String attemptId = request.getAttemptId() + "-" + shipmentCounts.getOrDefault(queue, 0L);
    ReceiveMessageRequest leasing =
        request.toBuilder()
            .setAttemptId(attemptId)
            .setBatchSize(Math.min(request.getBatchSize(), call.size()))
            .setAutoRenew(false)
            .setInvisibleDuration(Durations.fromNanos(invisibleTime.toNanos()))
            .build();
    ListenableFuture<ReceiveMessageResult> response = receive.receive(leasing, queue, longPoll);
    // Use Guava's futures, because a CompletableFuture would wrap a failure in a
    // CompletionException. The client chooses its backoff by the type of the exception.
    return Futures.transformAsync(
        Futures.catchingAsync(
            response,
            Throwable.class,
            failure -> {
              call.failed(failure);
              return response;
            },
            Runnable::run),
        result -> FutureConverter.toListenableFuture(dispatch(call, queue, result)),
        Runnable::run);
  }

  private CompletableFuture<ReceiveMessageResult> dispatch(
      Call call, MessageQueueImpl queue, ReceiveMessageResult result) {
    if (!result.getMessageViews().isEmpty()) {
      shipmentCounts.merge(queue, 1L, Long::sum);
    }
    return call.received(result.getMessageViews())
        .thenApply(_ -> new ReceiveMessageResult(result.getEndpoints(), List.of()));
  }

  @Override
  public CompletableFuture<Void> acknowledgeAsync(MessageView message) {
    return checked(super.ackMessage((MessageViewImpl) message), AckMessageResponse::getStatus);
  }

  @Override
  public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration invisibleTime) {
    MessageViewImpl view = (MessageViewImpl) message;
    return checked(
        changeInvisibleDuration(view, invisibleTime),
        response -> {
          // A failure has no handle, and a repeated call needs the old one.
          if (response.getStatus().getCode() == Code.OK) {
            view.setReceiptHandle(response.getReceiptHandle());
          }
          return response.getStatus();
        });
  }

  @Override
  public int maxDeliveries() {
    return maxDeliveries;
  }

  private static <R> CompletableFuture<Void> checked(
      ListenableFuture<R> call, Function<R, Status> status) {
    return FutureConverter.toCompletableFuture(call)
        .thenApply(status)
        .thenCompose(ClientCalls::resultOf);
  }
}
