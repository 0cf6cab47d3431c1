package dev.lanekeeper.engine.internal.lane;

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
                .map(
                    millis -> {
                      cost.add(Duration.ofMillis(millis));
                      return cost.of(20).toMillis();
                    }))
        .containsExactly(10L, 800L, 1200L, 2000L, 10L);
  }
}
