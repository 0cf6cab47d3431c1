package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

class MemoryBrokerIT extends BrokerContract {
  private final AtomicLong now = new AtomicLong();
  private final MemoryBroker broker = new MemoryBroker(1, RETRIES, now::get);
  private final MemoryClient client = new MemoryClient(broker, () -> true, now::get);

  @Override
  protected void send(String key, String tag) {
    broker.send(key, key, tag, Instant.EPOCH);
  }

  @Override
  protected SimpleConsumer consumer() {
    return client.consumer();
  }

  @Override
  protected List<MessageView> resultOf(CompletableFuture<List<MessageView>> call) {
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
