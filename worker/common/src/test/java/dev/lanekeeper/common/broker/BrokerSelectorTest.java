package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BrokerSelectorTest {
  private final AtomicLong now = new AtomicLong();
  private final BrokerSelector<String> selector = new BrokerSelector<>(now::get);

  BrokerSelectorTest() {
    selector.update(Map.of("a", List.of("a0", "a1"), "b", List.of("b0", "b1")));
  }

  @Test
  void callerStaysWithTheBusyBrokerWhileTheIdleOneHasALongPoll() {
    assertThat(selector.select().queue()).startsWith("a");

    assertThat(completeCalls(20)).containsOnly("b0", "b1");
  }

  @Test
  void singleCallerVisitsEveryQueue() {
    assertThat(completeCalls(4)).containsOnly("a0", "a1", "b0", "b1");
  }

  @Test
  void failedBrokerIsAvoidedForAWhile() {
    selector.select().finish(true);
    assertThat(completeCalls(4)).containsOnly("b0", "b1");

    now.addAndGet(Duration.ofSeconds(6).toNanos());
    assertThat(selector.select().queue()).startsWith("a");
  }

  @Test
  void routeMayChangeDuringACall() {
    BrokerSelector<String>.Call open = selector.select();
    selector.update(Map.of("b", List.of("b0"), "c", List.of("c0")));
    open.finish(false);

    assertThat(completeCalls(4)).containsOnly("b0", "c0");
  }

  private List<String> completeCalls(int count) {
    List<String> queues = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      BrokerSelector<String>.Call call = selector.select();
      queues.add(call.queue());
      call.finish(false);
    }
    return queues;
  }
}
