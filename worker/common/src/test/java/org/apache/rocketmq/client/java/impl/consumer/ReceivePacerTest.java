package org.apache.rocketmq.client.java.impl.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import apache.rocketmq.v2.Address;
import apache.rocketmq.v2.AddressScheme;
import apache.rocketmq.v2.Broker;
import apache.rocketmq.v2.Endpoints;
import apache.rocketmq.v2.Message;
import apache.rocketmq.v2.MessageQueue;
import apache.rocketmq.v2.Permission;
import apache.rocketmq.v2.SystemProperties;
import dev.lanekeeper.common.broker.ReceiveLinger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.java.message.MessageIdCodec;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.protobuf.ByteString;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages arrive quickly at one broker, and the clock does not advance. */
@NullMarked
class ReceivePacerTest {
  private final AtomicLong now = new AtomicLong();
  private final ReceivePacer pacer = new ReceivePacer(ReceiveLinger.Intervals.DEFAULT, now::get);
  private final MessageQueueImpl busy = queueOf("broker-a");

  @BeforeEach
  void receiveQuickly() {
    respond(32, 32, 1, 1);
    respond(32, 32, 1, 1);
  }

  @AfterEach
  void endTimers() {
    now.addAndGet(Duration.ofMinutes(1).toNanos());
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # requested, messages, queues, bytes, waits
          32,  7, 1,   200, true
          32, 28, 4,   200, true
           1,  1, 1,   200, false
          32,  8, 1,   200, false
          32,  1, 1, 40000, false
          """)
  void nextCallWaitsUnlessALimitMayHaveCutTheResponseShort(
      int requested, int messages, int queues, int bytes, boolean waits) {
    respond(requested, messages, queues, bytes);

    assertThat(pacer.nextStart(busy).isDone()).isEqualTo(!waits);
  }

  @Test
  void eachBrokerHasItsOwnTurns() {
    respond(32, 1, 1, 200);

    assertThat(pacer.nextStart(queueOf("broker-b"))).isDone();
    CompletableFuture<?> start = pacer.nextStart(busy);
    assertThat(start).isNotDone();

    now.addAndGet(Duration.ofMillis(50).toNanos());
    assertThat(start).succeedsWithin(Duration.ofMinutes(1));
  }

  private void respond(int requested, int messages, int queues, int bytes) {
    List<MessageViewImpl> views =
        IntStream.range(0, messages).mapToObj(i -> message(i % queues, bytes)).toList();
    var result = new ReceiveMessageResult(busy.getBroker().getEndpoints(), views);
    assertThat(pacer.pace(busy, requested, Futures.immediateFuture(result))).isDone();
  }

  private MessageViewImpl message(int queue, int bytes) {
    return MessageViewImpl.fromProtobuf(
        Message.newBuilder()
            .setBody(ByteString.copyFrom(new byte[bytes]))
            .setSystemProperties(
                SystemProperties.newBuilder()
                    .setMessageId(MessageIdCodec.getInstance().nextMessageId().toString())
                    .setReceiptHandle("0 0 0 999 0 broker-a " + queue + " 0"))
            .build(),
        busy);
  }

  private static MessageQueueImpl queueOf(String broker) {
    Endpoints.Builder neverContacted =
        Endpoints.newBuilder()
            .setScheme(AddressScheme.IPv4)
            .addAddresses(Address.newBuilder().setHost("127.0.0.1").setPort(8081));
    return new MessageQueueImpl(
        MessageQueue.newBuilder()
            .setPermission(Permission.READ_WRITE)
            .setBroker(Broker.newBuilder().setName(broker).setEndpoints(neverContacted))
            .build());
  }
}
