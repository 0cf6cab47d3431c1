package dev.lanekeeper.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BodyLimitsTest {
  @ParameterizedTest
  @CsvSource({"512, 8", "2048, 32", "65536, 32"})
  void deferredBodiesGetAShareOfTheHeapAnd32MegabytesAtMost(long heapMegabytes, long megabytes) {
    assertThat(BodyLimits.deferred(heapMegabytes << 20)).isEqualTo(megabytes << 20);
  }
}
