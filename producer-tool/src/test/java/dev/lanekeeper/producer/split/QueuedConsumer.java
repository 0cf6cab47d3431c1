package dev.lanekeeper.producer.split;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageIdCodec;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

/** Delivers prepared messages, and records the calls for them. Thread-safe. */
final class QueuedConsumer implements SimpleConsumer {
  final List<String> calls = new CopyOnWriteArrayList<>();
  final CountDownLatch extended = new CountDownLatch(5);
  private final BlockingQueue<MessageView> waiting = new LinkedBlockingQueue<>();

  /** Runs after the broker has answered a receive call. */
  volatile Runnable afterAnswer = () -> {};

  void add(String handle, String body) {
    waiting.add(
        new MessageViewImpl(
            MessageIdCodec.getInstance().nextMessageId(),
            "ledgers",
            body.getBytes(UTF_8),
            null,
            "ledger",
            null,
            null,
            null,
            List.of(),
            Map.of(),
            "host",
            0,
            1,
            null,
            handle,
            0,
            false,
            null));
  }

  @Override
  public CompletableFuture<List<MessageView>> receiveAsync(int max, Duration invisible) {
    List<MessageView> answer = Stream.ofNullable(waiting.poll()).toList();
    afterAnswer.run();
    return CompletableFuture.completedFuture(answer);
  }

  @Override
  public CompletableFuture<Void> ackAsync(MessageView view) {
    calls.add("acknowledge");
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Void> changeInvisibleDurationAsync(MessageView view, Duration duration) {
    calls.add("extend " + duration);
    extended.countDown();
    return CompletableFuture.completedFuture(null);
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
