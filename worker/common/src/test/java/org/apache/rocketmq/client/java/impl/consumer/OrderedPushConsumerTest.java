package org.apache.rocketmq.client.java.impl.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import apache.rocketmq.v2.Broker;
import apache.rocketmq.v2.ChangeInvisibleDurationRequest;
import apache.rocketmq.v2.ChangeInvisibleDurationResponse;
import apache.rocketmq.v2.Code;
import apache.rocketmq.v2.Message;
import apache.rocketmq.v2.MessageQueue;
import apache.rocketmq.v2.Permission;
import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.ReceiveMessageResponse;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.Status;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.common.jdbc.Proxies;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.ClientManagerImpl;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.client.java.route.Endpoints;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.client.java.rpc.RpcClient;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the requests of a consumer that is not connected. The test calls it as the client would.
 */
class OrderedPushConsumerTest implements PushClient.Listener, PushClient.Call {
  private static final String PROXY = "127.0.0.1:1";
  private static final Duration LONG_POLL = Duration.ofSeconds(5);
  private static final Duration LEASE = Duration.ofSeconds(12);
  private static final int SIZE = 4;
  private static final MessageQueueImpl QUEUE =
      new MessageQueueImpl(
          MessageQueue.newBuilder()
              .setTopic(Resource.newBuilder().setName("topic"))
              .setPermission(Permission.READ_WRITE)
              .setBroker(
                  Broker.newBuilder().setName("a").setEndpoints(new Endpoints(PROXY).toProtobuf()))
              .build());
  private static final ReceiveMessageResponse OK =
      ReceiveMessageResponse.newBuilder().setStatus(Status.newBuilder().setCode(Code.OK)).build();
  private static final ReceiveMessageResponse MESSAGE =
      ReceiveMessageResponse.newBuilder().setMessage(Message.getDefaultInstance()).build();

  private final List<Object> requests = new CopyOnWriteArrayList<>();
  private final List<MessageView> messages = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final OrderedPushConsumer consumer =
      new OrderedPushConsumer(
          ClientConfiguration.newBuilder().setEndpoints(PROXY).build(),
          "group",
          "topic",
          FilterExpression.SUB_ALL,
          LONG_POLL,
          LEASE,
          OptionalInt.empty(),
          ReceiveLinger.Intervals.atMost(Duration.ZERO),
          ReceiveBudget.unlimited(),
          this);

  @Test
  void proxyIsNotAskedToRenewLeases() throws Exception {
    ReceiveMessageRequest request = receive(OK, MESSAGE);

    assertThat(request.getAutoRenew()).isFalse();
    assertThat(request.getInvisibleDuration().getSeconds()).isEqualTo(LEASE.toSeconds());
  }

  @Test
  void listenerLimitsTheSize() throws Exception {
    assertThat(receive(OK, MESSAGE).getBatchSize()).isEqualTo(SIZE);
  }

  @Test
  void attemptIdChangesAfterEachShipment() throws Exception {
    assertThat(List.of(receive(OK, MESSAGE), receive(OK, MESSAGE), receive(OK, MESSAGE)))
        .extracting(ReceiveMessageRequest::getAttemptId)
        .doesNotHaveDuplicates();
    assertThat(messages).hasSize(3);
  }

  /** The broker then returns the shipment of a lost response at once. */
  @Test
  void attemptIdStaysAfterAFailure() throws Exception {
    String failed = receive().getAttemptId();

    assertThat(receive(OK, MESSAGE).getAttemptId()).isEqualTo(failed);
    assertThat(failures).hasSize(1);
  }

  /** An extension asks for the length of the lease, and a return for less. */
  @ParameterizedTest
  @ValueSource(strings = {"PT12S", "PT6S"})
  void newInvisibleTimeReachesTheProxyAndReplacesTheHandle(Duration time) throws Exception {
    MessageViewImpl message = receiveMessage();
    proxyAnswers(
        ChangeInvisibleDurationResponse.newBuilder()
            .setStatus(OK.getStatus())
            .setReceiptHandle("new")
            .build());

    consumer.changeInvisibleTime(message, time).get();

    assertThat(requests)
        .singleElement(type(ChangeInvisibleDurationRequest.class))
        .returns("old", ChangeInvisibleDurationRequest::getReceiptHandle)
        .returns(time.toSeconds(), request -> request.getInvisibleDuration().getSeconds());
    assertThat(message.getReceiptHandle()).isEqualTo("new");
  }

  @Test
  void refusedExtensionFailsAndKeepsTheHandle() throws Exception {
    MessageViewImpl message = receiveMessage();
    proxyAnswers(
        ChangeInvisibleDurationResponse.newBuilder()
            .setStatus(Status.newBuilder().setCode(Code.INTERNAL_SERVER_ERROR))
            .build());

    assertThatThrownBy(consumer.changeInvisibleTime(message, LEASE)::get)
        .isInstanceOf(ExecutionException.class);
    assertThat(message.getReceiptHandle()).isEqualTo("old");
  }

  /** Makes one call that gets these responses, and returns its request. */
  private ReceiveMessageRequest receive(ReceiveMessageResponse... responses) throws Exception {
    proxyAnswers(List.of(responses));

    ReceiveMessageRequest request =
        consumer.wrapReceiveMessageRequest(
            32, QUEUE, FilterExpression.SUB_ALL, LONG_POLL, "attempt");
    Futures.successfulAsList(List.of(consumer.receiveMessage(request, QUEUE, LONG_POLL))).get();
    return (ReceiveMessageRequest) requests.remove(0);
  }

  private MessageViewImpl receiveMessage() throws Exception {
    receive(OK, MESSAGE);
    MessageViewImpl message = (MessageViewImpl) messages.get(0);
    message.setReceiptHandle("old");
    return message;
  }

  private void proxyAnswers(Object response) throws ReflectiveOperationException {
    RpcClient connection =
        Proxies.proxy(
            RpcClient.class,
            (_, _, arguments) -> {
              requests.add(arguments[1]);
              return Futures.immediateFuture(response);
            });
    Field connections = ClientManagerImpl.class.getDeclaredField("rpcClientTable");
    connections.setAccessible(true);
    connections.set(consumer.getClientManager(), Map.of(new Endpoints(PROXY), connection));
  }

  @Override
  public Optional<PushClient.Call> startReceive(Object queue) {
    return Optional.of(this);
  }

  @Override
  public int size() {
    return SIZE;
  }

  @Override
  public CompletableFuture<Void> received(List<MessageView> shipment) {
    messages.addAll(shipment);
    return CompletableFuture.allOf();
  }

  @Override
  public void failed(Throwable cause) {
    failures.add(cause);
  }

  @Override
  public void awaitAnswers() {}
}
