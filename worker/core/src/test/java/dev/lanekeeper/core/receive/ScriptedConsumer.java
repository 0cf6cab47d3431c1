package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.PushClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

/**
 * A consumer that responds late or never, which a real broker cannot be made to do on demand. It
 * treats receipt handles like rocketmq-client-java 5.2.2, as ReceiptHandleIT verifies: a successful
 * extension replaces the handle, and a failed one clears it. Thread-safe.
 */
public final class ScriptedConsumer implements SimpleConsumer {
  private final Deque<List<MessageView>> deliveries = new ArrayDeque<>();
  private final Deque<CompletableFuture<List<MessageView>>> unanswered = new ArrayDeque<>();
  private final List<String> calls = new ArrayList<>();
  private final Deque<PendingExtension> pendingExtensions = new ArrayDeque<>();
  private final List<CompletableFuture<Void>> pendingAcknowledgements = new ArrayList<>();
  private boolean refusing;
  private boolean holdingAcknowledges;
  private boolean holding;
  private int handles;
  private Runnable onAcknowledge = () -> {};
  private Runnable onChange = () -> {};

  private record PendingExtension(MessageViewImpl view, CompletableFuture<Void> answer) {}

  /** Returns this consumer as the client of a topic, in a consumer group with stock retries. */
  SimpleReceiver.Connection connection(IntSupplier queues) {
    return new SimpleReceiver.Connection(this, 1, queues, () -> DeliveryBudget.STOCK_LIMIT);
  }

  /** Returns this consumer as a push client, whose receive calls the test makes itself. */
  PushClient pushClient() {
    return new PushClient() {
      @Override
      public CompletableFuture<Void> acknowledgeAsync(MessageView message) {
        return ackAsync(message);
      }

      @Override
      public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration time) {
        return changeInvisibleDurationAsync(message, time);
      }

      @Override
      public int maxDeliveries() {
        return DeliveryBudget.STOCK_LIMIT;
      }

      @Override
      public void connect() {}

      @Override
      public void close() {}
    };
  }

  /** Queues the result of the next receive call. */
  synchronized void delivers(List<MessageView> views) {
    deliveries.add(views);
  }

  /** Leaves the next receive call pending until the test completes the returned future. */
  public synchronized CompletableFuture<List<MessageView>> leavesUnanswered() {
    CompletableFuture<List<MessageView>> receive = new CompletableFuture<>();
    unanswered.add(receive);
    return receive;
  }

  /** Returns how many results of {@link #leavesUnanswered} no receive call has taken yet. */
  public synchronized int unusedUnanswered() {
    return unanswered.size();
  }

  /** Sets whether acknowledgements and extensions fail. */
  synchronized void refuses(boolean enabled) {
    refusing = enabled;
  }

  /** Sets whether extensions stay pending until the test completes them. */
  synchronized void holdsExtensions(boolean enabled) {
    holding = enabled;
  }

  /** Sets an action that runs before each extension or hand-back completes. */
  synchronized void onChange(Runnable action) {
    onChange = action;
  }

  /** Sets an action that runs before each acknowledgement completes. */
  synchronized void onAcknowledge(Runnable action) {
    onAcknowledge = action;
  }

  /** Sets whether acknowledgements stay pending until the test completes them. */
  synchronized void holdsAcknowledges(boolean enabled) {
    holdingAcknowledges = enabled;
  }

  /** Completes the pending acknowledgements, newest first. */
  void answersAcknowledges() {
    List<CompletableFuture<Void>> answered;
    synchronized (this) {
      answered = new ArrayList<>(pendingAcknowledgements);
    }
    Collections.reverse(answered);
    answered.forEach(answer -> answer.complete(null));
  }

  /** Fails the oldest pending extension. */
  void failOldestExtension() {
    PendingExtension extension;
    synchronized (this) {
      extension = pendingExtensions.removeFirst();
      extension.view().setReceiptHandle("");
    }
    extension.answer().completeExceptionally(new ClientException("as the test says"));
  }

  /** Returns the recorded calls, each with its receipt handle and duration. */
  synchronized List<String> calls() {
    return List.copyOf(calls);
  }

  @Override
  public synchronized CompletableFuture<List<MessageView>> receiveAsync(
      int max, Duration invisible) {
    if (!unanswered.isEmpty()) {
      return unanswered.removeFirst();
    }
    return CompletableFuture.completedFuture(
        deliveries.isEmpty() ? List.of() : deliveries.removeFirst());
  }

  @Override
  public synchronized CompletableFuture<Void> ackAsync(MessageView view) {
    calls.add("acknowledge " + ((MessageViewImpl) view).getReceiptHandle());
    onAcknowledge.run();
    if (holdingAcknowledges) {
      CompletableFuture<Void> answer = new CompletableFuture<>();
      pendingAcknowledgements.add(answer);
      return answer;
    }
    return refusing ? refusal() : CompletableFuture.completedFuture(null);
  }

  @Override
  public synchronized CompletableFuture<Void> changeInvisibleDurationAsync(
      MessageView view, Duration duration) {
    MessageViewImpl impl = (MessageViewImpl) view;
    calls.add("change " + impl.getReceiptHandle() + " " + duration);
    onChange.run();
    if (holding) {
      CompletableFuture<Void> answer = new CompletableFuture<>();
      pendingExtensions.add(new PendingExtension(impl, answer));
      return answer;
    }
    impl.setReceiptHandle(refusing ? "" : nextHandle());
    return refusing ? refusal() : CompletableFuture.completedFuture(null);
  }

  private String nextHandle() {
    handles++;
    return "handle-" + handles;
  }

  private static CompletableFuture<Void> refusal() {
    return CompletableFuture.failedFuture(new ClientException("as the test says"));
  }

  @Override
  public String getConsumerGroup() {
    throw new UnsupportedOperationException();
  }

  @Override
  public SimpleConsumer subscribe(String topic, FilterExpression expression) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SimpleConsumer unsubscribe(String topic) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map<String, FilterExpression> getSubscriptionExpressions() {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<MessageView> receive(int max, Duration invisible) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void ack(MessageView view) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void changeInvisibleDuration(MessageView view, Duration duration) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
