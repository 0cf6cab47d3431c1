package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.broker.StoreTime;
import dev.lanekeeper.core.config.Mode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.junit.jupiter.api.Test;

/**
 * What the simulation assumes of RocketMQ. It runs on the real broker and on the one in memory,
 * each time with a new topic, of whose queues the messages use one.
 */
public abstract class BrokerContract {
  /** The {@code retryMaxTimes} of the consumer group. */
  protected static final int RETRIES = 2;

  protected static final int QUEUES = 4;

  protected static final Duration LEASE = Duration.ofSeconds(10);

  private static final Duration AT_ONCE = Duration.ofMillis(10);
  private static final Duration LONG = Duration.ofMinutes(5);

  /**
   * Sends a message, and waits until it can be received. Consumers leave out the tag "unwanted".
   */
  protected abstract void send(String key, String tag);

  protected abstract SimpleConsumer consumer();

  /** Waits for the end of a call, in the broker's time. */
  protected abstract <T> T resultOf(CompletableFuture<T> call);

  /** Receives one message in a call with an attempt id, as a push client does. */
  protected abstract List<MessageView> receive(String attemptId, Duration lease);

  /** Returns a client that is not connected, and asks for the {@link #LEASE}. */
  protected abstract PushClient pushClient(PushClient.Listener listener);

  protected abstract void assertDeadLetters(int count);

  @Test
  void queueIsLockedUntilItsWholeShipmentIsAcknowledged() {
    sendAll("a", "b", "c");
    List<MessageView> shipment = next(2, LONG);
    consumer().ackAsync(shipment.get(0)).join();
    assertThat(resultOf(consumer().receiveAsync(1, LONG))).isEmpty();
    consumer().ackAsync(shipment.get(1)).join();
    assertThat(next(2, LONG)).map(BrokerContract::describe).containsExactly("c at 2, delivery 1");
  }

  @Test
  void returnedMessageComesAgainWithItsAcknowledgedSuccessors() {
    sendAll("a", "b", "c", "d");
    List<MessageView> shipment = next(3, LONG);
    consumer().ackAsync(shipment.get(0)).join();
    consumer().ackAsync(shipment.get(2)).join();
    consumer().changeInvisibleDurationAsync(shipment.get(1), AT_ONCE).join();
    assertThat(next(4, LONG))
        .map(BrokerContract::describe)
        .containsExactly("b at 1, delivery 2", "c at 2, delivery 2", "d at 3, delivery 1");
  }

  @Test
  void expiredLeaseUsesADeliveryAndRefusesItsAcknowledgement() {
    sendAll("a");
    MessageView first = next(1, LEASE).get(0);
    assertThat(next(1, LONG)).map(BrokerContract::describe).containsExactly("a at 0, delivery 2");
    assertThatThrownBy(consumer().ackAsync(first)::join).hasCauseInstanceOf(ClientException.class);
  }

  @Test
  void extendedLeaseKeepsTheLockAndUsesNoDelivery() {
    sendAll("a");
    MessageView first = next(1, LEASE).get(0);
    consumer().changeInvisibleDurationAsync(first, LONG).join();
    for (int poll = 0; poll < 3; poll++) {
      assertThat(resultOf(consumer().receiveAsync(1, LONG))).isEmpty();
    }
    consumer().changeInvisibleDurationAsync(first, AT_ONCE).join();
    assertThat(next(1, LONG)).map(BrokerContract::describe).containsExactly("a at 0, delivery 2");
  }

  @Test
  void messageIsDeadLetteredAfterItsRetriesAndItsSuccessorFollows() {
    sendAll("a", "b");
    for (int delivery = 1; delivery <= RETRIES + 1; delivery++) {
      MessageView message = next(1, LONG).get(0);
      assertThat(describe(message)).isEqualTo("a at 0, delivery " + delivery);
      consumer().changeInvisibleDurationAsync(message, AT_ONCE).join();
    }
    assertThat(next(1, LONG)).map(BrokerContract::describe).containsExactly("b at 1, delivery 1");
    assertDeadLetters(1);
  }

  @Test
  void messageHasTheTimeAtWhichTheBrokerStoredIt() {
    Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    sendAll("a");

    assertThat(StoreTime.of(next(1, LONG).get(0)).orElseThrow()).isBetween(before, Instant.now());
  }

  @Test
  void filterLeavesAGapInTheOffsets() {
    send("a", MemoryBroker.UNWANTED);
    sendAll("b");
    assertThat(next(2, LONG)).map(BrokerContract::describe).containsExactly("b at 1, delivery 1");
  }

  @Test
  void callsOfAClosedPushClientStayOpenAndEachCanGetAReturnedMessage() {
    PushListener listener = new PushListener();
    PushClient client = pushClient(listener);
    client.connect();
    resultOf(listener.allCallsOpen);
    assertThat(client.maxDeliveries()).isEqualTo(RETRIES + 1);

    CompletableFuture<Void> closed = close(client);
    sendAll("a");

    for (int delivery = 1; delivery <= RETRIES; delivery++) {
      client.changeInvisibleTime(resultOf(listener.delivery(delivery)), AT_ONCE).join();
    }
    assertThat(describe(resultOf(listener.delivery(3)))).isEqualTo("a at 0, delivery 3");
    resultOf(closed);
  }

  @Test
  void proxyDoesNotRenewTheLeaseOfAConnectedPushClient() {
    PushListener listener = new PushListener();
    PushClient client = pushClient(listener);
    client.connect();
    sendAll("a");
    resultOf(listener.delivery(1));

    assertThat(next(1, LONG)).map(BrokerContract::describe).containsExactly("a at 0, delivery 2");
    resultOf(close(client));
  }

  /** A push client repeats its attempt id if it has got no response. */
  @Test
  void repeatedAttemptGetsItsMessageWithANewLeaseAndUsesNoDelivery() {
    sendAll("a", "b");
    assertThat(receive("lost", LONG)).hasSize(1);
    assertThat(receive("other", LONG)).isEmpty();

    List<MessageView> repeated = receive("lost", LEASE);

    assertThat(repeated).map(BrokerContract::describe).containsExactly("a at 0, delivery 1");
    consumer().changeInvisibleDurationAsync(repeated.get(0), LONG).join();
    consumer().ackAsync(repeated.get(0)).join();
    assertThat(next(1, LONG)).map(BrokerContract::describe).containsExactly("b at 1, delivery 1");
  }

  @Test
  void leaseOfARepeatedAttemptExpiresAndItsIdTakesNoQueueFromOthers() {
    sendAll("a");
    assertThat(receive("lost", LONG)).hasSize(1);
    assertThat(receive("lost", LEASE)).hasSize(1);

    assertThat(next(1, LONG)).map(BrokerContract::describe).containsExactly("a at 0, delivery 2");
    assertThat(receive("lost", LEASE)).isEmpty();
  }

  private static CompletableFuture<Void> close(PushClient client) {
    return CompletableFuture.runAsync(client::close, task -> new Thread(task).start());
  }

  /** Allows one call for each queue, and settles nothing. */
  private static final class PushListener implements PushClient.Listener, PushClient.Call {
    final CompletableFuture<Boolean> allCallsOpen = new CompletableFuture<>();
    private final Map<Integer, CompletableFuture<MessageView>> deliveries =
        new ConcurrentHashMap<>();
    private final AtomicInteger calls = new AtomicInteger();

    CompletableFuture<MessageView> delivery(int number) {
      return deliveries.computeIfAbsent(number, _ -> new CompletableFuture<>());
    }

    @Override
    public Optional<PushClient.Call> startReceive(Object queue) {
      int call = calls.incrementAndGet();
      if (call == QUEUES) {
        allCallsOpen.complete(true);
      }
      return call <= QUEUES ? Optional.of(this) : Optional.empty();
    }

    @Override
    public int size() {
      return Mode.PUSH.maxReceiveSize();
    }

    @Override
    public CompletableFuture<Void> received(List<MessageView> shipment) {
      shipment.forEach(message -> delivery(message.getDeliveryAttempt()).complete(message));
      return CompletableFuture.allOf();
    }

    @Override
    public void failed(Throwable cause) {}

    @Override
    public void awaitAnswers() {}
  }

  private void sendAll(String... keys) {
    Stream.of(keys).forEach(key -> send(key, "wanted"));
  }

  private List<MessageView> next(int max, Duration lease) {
    return Stream.generate(() -> resultOf(consumer().receiveAsync(max, lease)))
        .limit(10)
        .filter(shipment -> !shipment.isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private static String describe(MessageView message) {
    ReceiptHandle handle = ReceiptHandle.of(message).filter(ReceiptHandle::ordered).orElseThrow();
    return "%s at %d, delivery %d"
        .formatted(
            String.join("", message.getKeys()), handle.queueOffset(), message.getDeliveryAttempt());
  }
}
