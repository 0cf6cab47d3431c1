package dev.lanekeeper.core.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class GateStateTest {
  @ParameterizedTest
  @EnumSource
  void designPageShowsWhatEachHindranceAllows(Hindrance hindrance) {
    GateState state = new GateState(Set.of(hindrance));
    String row =
        Stream.of(state.receives(), state.processes(), state.isReady())
            .map(allowed -> allowed ? "yes" : "no")
            .collect(Collectors.joining(" | ", "| `" + hindrance + "` | ", " |"));
    assertThat(Checkout.ROOT.resolve("worker/design.md")).content(UTF_8).contains(row);
  }

  @Test
  void serversMayBeDownDuringAPause() {
    assertThat(
            new GateState(
                    Set.of(Hindrance.PAUSED, Hindrance.BROKER_OUTAGE, Hindrance.PROCESSING_OUTAGE))
                .isReady())
        .isTrue();
  }

  @Test
  void consumerContinuesOnlyAfterItsLastHindrance() {
    Gate gate = new Gate();
    gate.set(Hindrance.PAUSED, true);
    gate.set(Hindrance.STANDBY, true);
    gate.set(Hindrance.PAUSED, false);
    assertThat(gate.state().receives()).isFalse();
    gate.set(Hindrance.STANDBY, false);
    assertThat(gate.state().receives()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "STOPPING, STARTING, STOPPING",
    "STARTING, PAUSED, STARTING",
    "PAUSED, BROKER_OUTAGE, PAUSED",
    "NOT_ADMITTED, PROCESSING_OUTAGE, PAUSED",
    "PROCESSING_OUTAGE, FAILING, OUTAGE",
    "FAILING, STANDBY, FAILING"
  })
  void moreImportantHindranceGivesThePhase(Hindrance first, Hindrance second, Phase phase) {
    assertThat(new GateState(Set.of(first, second)).phase()).isEqualTo(phase);
  }
}
