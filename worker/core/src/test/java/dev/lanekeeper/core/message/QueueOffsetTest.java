package dev.lanekeeper.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueueOffsetTest {
  /** A worker keeps this many in sets while it skips duplicates. */
  @Test
  void neighbouringOffsetsOfAllQueuesHaveDifferentHashCodes() {
    IntStream hashCodes =
        IntStream.range(0, 100_000).map(i -> QueueOffset.of("broker-a", i % 16, i / 16).hashCode());

    assertThat(hashCodes.distinct().count()).isGreaterThan(99_000);
  }
}
