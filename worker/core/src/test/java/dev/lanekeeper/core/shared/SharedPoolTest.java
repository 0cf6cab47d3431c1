package dev.lanekeeper.core.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.lane.Capacity;
import dev.lanekeeper.core.settings.ConsumerSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedPoolTest {
  private static final ConsumerSettings DEFAULT = new ConsumerSettings(Map.of());

  @Test
  void consumersShareHalfOfThePool() {
    assertThat(new SharedPool(List.of(DEFAULT, DEFAULT, DEFAULT)).budgetFor(10)).isEqualTo(5);
  }

  @Test
  void moreConsumersThanConnectionsStillTakeOnlyHalf() {
    Capacity.Share share = new SharedPool(Collections.nCopies(13, DEFAULT)).share(10);

    assertThat(share.limit()).isEqualTo(5);
    assertThat(share.budget()).isEqualTo(4);
  }

  @Test
  void configuredConcurrencyRaisesTheBudgetUpToThePool() {
    SharedPool pool =
        new SharedPool(List.of(DEFAULT, DEFAULT.withDefault(CoreSettings.CONCURRENCY, 12)));

    assertThat(pool.budgetFor(20)).isEqualTo(17);
    assertThat(pool.budgetFor(10)).isEqualTo(9);
  }
}
