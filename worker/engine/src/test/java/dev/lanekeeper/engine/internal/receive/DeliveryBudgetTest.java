package dev.lanekeeper.engine.internal.receive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.internal.message.RawMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.junit.jupiter.api.Test;

class DeliveryBudgetTest {
  private final AtomicLong now = new AtomicLong();
  private final DeliveryBudget budget = new DeliveryBudget(now::get);

  @Test
  void batchIsKeptFromItsThirdDeliveryUntilItIsSettled() {
    var unused = budget.received(batch(2));
    assertThat(budget.keepsMessages()).isFalse();
    Runnable settled = budget.received(batch(3));
    now.addAndGet(TimeUnit.DAYS.toNanos(1));
    assertThat(budget.keepsMessages()).isTrue();
    settled.run();
    assertThat(budget.keepsMessages()).isFalse();
  }

  @Test
  void openCallsOfAPausedWorkerUseAtMostFiveDeliveries() {
    assertThat(budget.returnWhenHalted(batch(1), PushReceiver.LONG_POLL)).hasMillis(10);
    assertThat(budget.returnWhenHalted(batch(5), PushReceiver.LONG_POLL))
        .isEqualTo(PushReceiver.LONG_POLL);
  }

  @Test
  void nextTrialWaitsForABatchThatHasReturnedOften() {
    now.addAndGet(budget.returnWhenHalted(batch(5), PushReceiver.LONG_POLL).toNanos());
    assertThat(budget.keepsMessages()).isTrue();
    now.addAndGet(TimeUnit.MINUTES.toNanos(1));
    assertThat(budget.keepsMessages()).isFalse();
  }

  private static List<MessageView> batch(int delivery) {
    return List.of(
        TestViews.view(
            new RawMessage(
                "test", "A", null, "", Map.of(), new byte[0], "id", delivery, Instant.EPOCH)));
  }
}
