package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import org.junit.jupiter.params.ParameterizedTest;

class FirstSequenceTest {

  @ParameterizedTest
  @EachDatabase
  void groupStartsAtAnySequenceIfConfigured(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ANY)) {
      assertThat(fixture.process(sequenced("A", 41))).isInstanceOf(Outcome.Applied.class);
      assertThat(fixture.process(sequenced("A", 43))).isEqualTo(new Outcome.Held(Reason.EARLY));
      assertThat(fixture.process(sequenced("A", 42))).isEqualTo(new Outcome.Applied(true));
      assertThat(fixture.processWithRetries(sequenced("B", 7))).isInstanceOf(Outcome.Applied.class);
      assertThat(fixture.process(sequenced("B", 6)))
          .isEqualTo(new Outcome.DeadLettered(Fate.STALE, Reason.STALE, false));
    }
  }

  @ParameterizedTest
  @EachDatabase
  void groupWhoseFirstMessageFailsCanBeRedriven(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ANY)) {
      fixture.handlerFails();
      fixture.processWithRetries(sequenced("A", 5));
      fixture.handlerSucceeds();
      assertThat(fixture.process(sequenced("A", 6))).isEqualTo(new Outcome.Held(Reason.BEHIND));
      fixture.redrive("A");
      assertThat(fixture.effects("A")).containsExactly("5", "6");
    }
  }
}
