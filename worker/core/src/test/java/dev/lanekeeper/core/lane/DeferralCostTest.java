package dev.lanekeeper.core.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeferralCostTest {

  @Test
  void costRisesOnlyWhileStoresAreSlow() {
    DeferralCost cost = new DeferralCost();
    assertThat(
            Stream.of(200, 300, 9000, 9000, 1)
                .map(millis -> {
                  cost.add(Duration.ofMillis(millis), 0);
                  return cost.of(20, 0).toMillis();
                }))
        .containsExactly(10L, 800L, 1200L, 2000L, 10L);
  }

  @Test
  void costOfAnOverloadIsForgottenWithoutAnotherStore() {
    DeferralCost cost = new DeferralCost();
    cost.add(Duration.ofSeconds(1), 0);
    cost.add(Duration.ofSeconds(1), 0);

    assertThat(cost.of(20, Duration.ofSeconds(9).toNanos())).hasSeconds(2);
    assertThat(cost.of(20, Duration.ofSeconds(10).toNanos())).hasMillis(10);
  }
}
