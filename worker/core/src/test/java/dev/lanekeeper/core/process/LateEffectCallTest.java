package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.store.effect.Effects;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The process stalled between the claim and the call, so another worker could reconcile while the
 * call still runs. The outcome of an earlier call remains unknown.
 */
class LateEffectCallTest {

  @ParameterizedTest
  @CsvSource({"false, failed 1", "true, unknown 2"})
  void callThatCouldOutliveItsClaimIsNotMade(boolean mayHaveHappened, String state) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.useEffectHandler((_, _) -> Optional.of("called"), OnUnknownEffect.AUTO);
      Message message = new MessageBuilder("A", new DedupKey("/test/A", "1"), "test.v1").build();
      fixture
          .database()
          .jdbi()
          .useTransaction(
              handle -> new Effects().tryClaim(handle, message, "w", Duration.ofMinutes(1)));
      EffectCalls effects = fixture.processing().processor().effects();
      long claimedAt = System.nanoTime() - EffectCalls.MARGIN.toNanos() - 1;

      assertThatThrownBy(() -> effects.call(message, 1, claimedAt, mayHaveHappened))
          .isInstanceOf(EnvironmentException.class)
          .hasMessageContaining("was claimed");

      assertThat(fixture.effectOutcomes()).isEmpty();
      assertThat(fixture.query("select state || ' ' || epoch from effect")).containsExactly(state);
    }
  }
}
