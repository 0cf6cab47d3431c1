package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

class MemoryBrokerIT extends BrokerContract {
  private final AtomicLong now = new AtomicLong();
  private final MemoryBroker broker = new MemoryBroker(QUEUES, RETRIES, now::get);
  private final MemoryClient client = new MemoryClient(broker, () -> true, now::get);

  @Override
  protected void send(String key, String tag) {
    broker.send("A", key, tag, "{}", Instant.EPOCH);
  }

  @Override
  protected SimpleConsumer consumer() {
    return client.simple(ReceiveBudget.unlimited()).consumer();
  }

  @Override
  protected List<MessageView> receive(String attemptId, Duration lease) {
    return List.copyOf(
        ReceiveBudget.unlimited().decode(broker.receive(1, lease, Optional.of(attemptId)), null));
  }

  @Override
  protected PushClient pushClient(PushClient.Listener listener) {
    return client.push(ReceiveBudget.unlimited(), listener);
  }

  @Override
  protected <T> T resultOf(CompletableFuture<T> call) {
    var _ = call.orTimeout(1, TimeUnit.MINUTES);
    while (!call.isDone()) {
      now.addAndGet(TimeUnit.SECONDS.toNanos(1));
      client.openPolls().forEach(MemoryClient.Poll::answer);
    }
    return call.join();
  }

  @Override
  protected void assertDeadLetters(int count) {
    assertThat(broker.deadLetters()).hasSize(count);
  }
}
