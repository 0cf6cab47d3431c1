package dev.lanekeeper.core.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ActivityTest {
  private long now = Duration.ofDays(9).toNanos();
  private final Activity activity = new Activity(() -> now);

  @Test
  void workerThatReceivedNothingWasNotBusy() {
    activity.received(0);
    assertThat(activity.busy()).isZero();

    activity.settled(); // A held message settles without a delivery.
    now += 5;
    activity.settled();
    assertThat(activity.busy()).isEqualTo(Duration.ofNanos(5));
  }

  @Test
  void timeRunsFromTheFirstDeliveryToTheLastSettlement() {
    activity.received(1);
    now += 3;
    assertThat(activity.busy()).isZero();
    activity.settled();
    now += 4;
    activity.received(1);
    assertThat(activity.busy()).isEqualTo(Duration.ofNanos(3));
  }
}
