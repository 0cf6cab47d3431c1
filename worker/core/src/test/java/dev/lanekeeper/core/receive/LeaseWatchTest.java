package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseWatchTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a long statement, false, false, false",
    "a long statement while a service is down, true, false, false",
    "a short silence of the database, false, true, false",
    "an outage of the database, true, true, true"
  })
  void onlyAReportedOutageOfTheDatabaseEndsLeases(
      String situation, boolean hasOutage, boolean missesHeartbeats, boolean endsLeases) {
    Gate gate = new Gate();
    gate.set(Hindrance.AWAITING_TRIAL, hasOutage);
    AtomicBoolean hasGivenUp = new AtomicBoolean();
    LeaseWatch watch = new LeaseWatch(gate, () -> missesHeartbeats, () -> hasGivenUp.set(true));

    watch.run();
    assertThat(hasGivenUp).as("before threads could return their messages").isFalse();
    watch.run();

    assertThat(hasGivenUp.get()).as(situation).isEqualTo(endsLeases);
  }
}
