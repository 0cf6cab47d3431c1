package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ByteTextTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 B",
    "999, 999 B",
    "1500, 1.5 kB",
    "999960, 1.0 MB",
    "20000000000, 20.0 GB",
    "9223372036854775807, 9.2 EB"
  })
  void sizeHasOneUnit(long bytes, String text) {
    assertThat(ByteText.of(bytes)).isEqualTo(text);
  }
}
