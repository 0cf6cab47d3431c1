package org.apache.rocketmq.client.java.impl.consumer;

import apache.rocketmq.v2.Code;
import apache.rocketmq.v2.Message;
import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.ReceiveMessageResponse;
import apache.rocketmq.v2.Status;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.javacrumbs.futureconverter.java8guava.FutureConverter;
import org.apache.rocketmq.client.java.exception.StatusChecker;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.route.Endpoints;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.client.java.rpc.RpcFuture;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a consumer's receive calls within a {@link ReceiveBudget}. It replaces the client's own
 * call, which decompresses all bodies of a response at once. Thread-safe.
 */
@NullMarked
final class BoundedReceive {
  private static final Status MISSING_STATUS =
      Status.newBuilder()
          .setCode(Code.INTERNAL_SERVER_ERROR)
          .setMessage("the response has no status")
          .build();

  private final ReceivePacer pacer;
  private final ClientImpl client;
  private final ReceiveBudget budget;

  BoundedReceive(ClientImpl client, ReceiveLinger.Intervals linger, ReceiveBudget budget) {
    this.pacer = new ReceivePacer(linger, System::nanoTime);
    this.client = client;
    this.budget = budget;
  }

  /**
   * Receives as many of the requested messages as the budget allows. The result is empty if the
   * budget stays exhausted. The caller must release all messages of the result.
   */
  ListenableFuture<ReceiveMessageResult> receive(
      ReceiveMessageRequest request, MessageQueueImpl queue, Duration longPoll) {
    return Futures.transformAsync(
        FutureConverter.toListenableFuture(
            pacer.nextStart(queue).thenCompose(_ -> budget.reserve(request.getBatchSize()))),
        reservation -> {
          if (reservation.isEmpty()) {
            return Futures.immediateFuture(
                new ReceiveMessageResult(queue.getBroker().getEndpoints(), List.of()));
          }
          int size = reservation.get().messages();
          ListenableFuture<ReceiveMessageResult> call =
              call(request.toBuilder().setBatchSize(size).build(), queue, longPoll);
          call.addListener(reservation.get()::end, Runnable::run);
          return pacer.pace(queue, size, SettingsRecovery.watch(client, call));
        },
        Runnable::run);
  }

  private ListenableFuture<ReceiveMessageResult> call(
      ReceiveMessageRequest request, MessageQueueImpl queue, Duration longPoll) {
    Endpoints endpoints = queue.getBroker().getEndpoints();
    Duration timeout = longPoll.plus(client.getClientConfiguration().getRequestTimeout());
    RpcFuture<ReceiveMessageRequest, List<ReceiveMessageResponse>> call =
        client.getClientManager().receiveMessage(endpoints, request, timeout);
    return Futures.transformAsync(
        call,
        responses -> {
          Status status = MISSING_STATUS;
          List<Message> messages = new ArrayList<>();
          for (ReceiveMessageResponse response : responses) {
            if (response.hasStatus()) {
              status = response.getStatus();
            } else if (response.hasMessage()) {
              messages.add(response.getMessage());
            }
          }
          StatusChecker.check(status, call);
          return Futures.immediateFuture(
              new ReceiveMessageResult(endpoints, budget.decode(messages, queue)));
        },
        Runnable::run);
  }
}
