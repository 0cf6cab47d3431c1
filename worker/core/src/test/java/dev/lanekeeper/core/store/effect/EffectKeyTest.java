package dev.lanekeeper.core.store.effect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class EffectKeyTest {

  /** External services store these keys, so their derivation must never change. */
  @Test
  void idempotencyKeyStaysTheSame() {
    assertThat(new EffectKey("g", new DedupKey("s", "1")).idempotencyKey())
        .hasToString("3c2a96481704323d05bba8e9b0ffe14a3e739754a4d2f8576f55c89b196d23a8");
  }

  @Test
  void partsWithTheSameConcatenationHaveDifferentKeys() {
    assertThat(
            List.of(
                new EffectKey("g", new DedupKey("ab", "c")).idempotencyKey(),
                new EffectKey("g", new DedupKey("a", "bc")).idempotencyKey(),
                new EffectKey("g", new DedupKey("a", "bC")).idempotencyKey(),
                new EffectKey("ga", new DedupKey("", "bc")).idempotencyKey()))
        .doesNotHaveDuplicates();
  }
}
