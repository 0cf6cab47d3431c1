package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ReceiveSizeTest {
  private static final Duration QUICK = Duration.ofMillis(100);
  private static final Duration SLOW = Duration.ofSeconds(3);

  private final ReceiveSize size = new ReceiveSize(OptionalInt.empty());

  @Test
  void sizeGrowsForFastMessages() {
    assertThat(sizes(QUICK, 7)).containsExactly(1, 2, 4, 8, 16, 32, 32);
  }

  @Test
  void sizeShrinksToOneForSlowMessages() {
    sizes(QUICK, 6);
    assertThat(sizes(SLOW, 7)).containsExactly(32, 16, 8, 4, 2, 1, 1);
  }

  /** The duration of a small shipment does not predict that of a full one. */
  @Test
  void shipmentThatWasNotFullChangesNothing() {
    sizes(QUICK, 3);
    size.finished(1, QUICK);
    size.finished(0, QUICK);
    assertThat(size.next(0)).isEqualTo(8);
  }

  @Test
  void configuredSizeNeverChanges() {
    ReceiveSize fixed = new ReceiveSize(OptionalInt.of(5));
    fixed.finished(5, QUICK);
    assertThat(fixed.next(0)).isEqualTo(5);
    fixed.finished(5, SLOW);
    assertThat(fixed.next(0)).isEqualTo(5);
  }

  /**
   * Returns the successive requested sizes when every shipment is full and takes the given time.
   */
  private List<Integer> sizes(Duration took, int shipments) {
    List<Integer> sizes = new ArrayList<>();
    for (int i = 0; i < shipments; i++) {
      sizes.add(size.next(0));
      size.finished(size.next(0), took);
    }
    return sizes;
  }

  @Test
  void requestsAMessageForEachIdleHandlerUnlessTheSizeIsFixed() {
    assertThat(new ReceiveSize(OptionalInt.empty()).next(6)).isEqualTo(6);
    assertThat(new ReceiveSize(OptionalInt.of(2)).next(6)).isEqualTo(2);
  }
}
