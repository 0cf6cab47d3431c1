package dev.lanekeeper.core.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.lane.LaneView;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeadOfLineTest {
  @Test
  void hotGroupAppearsOnceWithAllItsDeferredMessages() {
    GroupKey hot = new GroupKey("shop", "orders", "hot");
    GroupKey elsewhere = new GroupKey("shop", "orders", "elsewhere");

    HeadOfLine line =
        HeadOfLine.of(
            List.of(new LaneView(hot, Duration.ofMillis(5), 1, Optional.empty(), 30)),
            List.of(),
            List.of(
                new DeferredGroup(elsewhere, 2, 0, Duration.ofSeconds(1)),
                new DeferredGroup(hot, 500, 0, Duration.ofSeconds(9))));

    assertThat(HeadOfLine.read(line.json()).heads())
        .extracting(head -> head.state() + " " + head.behind() + " " + head.deferred())
        .containsExactly("running 499 500", "deferred 1 2");
  }
}
