package dev.lanekeeper.producer.split;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The lease and acknowledgement of a ledger message. */
@Timeout(60)
class LedgerConsumerTest {
  private static final Duration INVISIBLE_TIME = Duration.ofMillis(300);
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final QueuedConsumer broker = new QueuedConsumer();

  @Test
  void leaseOfALedgerMessageIsExtendedUntilItIsAcknowledged() throws Exception {
    broker.add("handle", "");
    // The clock stands still, so that a slow machine does not make the lease end.
    try (LedgerConsumer consumer = new LedgerConsumer(broker, INVISIBLE_TIME, LIMIT, () -> 0)) {
      LedgerDelivery delivery = consumer.receive().orElseThrow();

      assertThat(broker.extended.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(delivery.acknowledge()).isTrue();
      assertThat(broker.calls).containsOnlyOnce("acknowledge").last().isEqualTo("acknowledge");
      assertThat(broker.calls.get(0)).isEqualTo("extend " + INVISIBLE_TIME);
    }
  }
}
