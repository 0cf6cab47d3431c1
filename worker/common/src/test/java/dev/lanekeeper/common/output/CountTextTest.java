package dev.lanekeeper.common.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CountTextTest {
  @Test
  void onlyOneIsSingular() {
    assertThat(CountText.of(0, "order")).isEqualTo("0 orders");
    assertThat(CountText.of(1, "order")).isEqualTo("1 order");
    assertThat(CountText.of(2, "order")).isEqualTo("2 orders");
  }
}
