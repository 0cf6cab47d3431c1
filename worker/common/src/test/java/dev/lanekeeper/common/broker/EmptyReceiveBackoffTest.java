package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyReceiveBackoffTest {
  private static final Duration AT_ONCE = Duration.ofMillis(2);

  private final EmptyReceiveBackoff backoff = new EmptyReceiveBackoff(() -> 0);

  @Test
  void onlyTheBrokerThatKeepsReturningAtOnceIsPaused() {
    assertThat(pausesAfterEarlyReturns("a", 5)).containsExactly(0L, 0L, 0L, 1L, 1L);
    assertThat(pausesAfterEarlyReturns("b", 1)).containsExactly(0L);
  }

  @ParameterizedTest
  @CsvSource({"1, PT0.002S", "0, PT5S"})
  void messageOrLongPollEndsThePauses(int messages, Duration elapsed) {
    assertThat(pausesAfterEarlyReturns("a", 5)).endsWith(1L);

    assertThat(backoff.pauseAfter("a", messages, elapsed)).isZero();
    assertThat(pausesAfterEarlyReturns("a", 1)).containsExactly(0L);
  }

  @Test
  void receivesFailUntilTheBrokerHasWorkedOnce() throws ClientException {
    assertThat(pausesAfterEarlyReturns("a", 4)).endsWith(1L);
    assertThatThrownBy(() -> backoff.requireWorking("a")).hasMessageContaining("rocketmq#9518");

    assertThat(backoff.pauseAfter("a", 1, AT_ONCE)).isZero();
    assertThat(pausesAfterEarlyReturns("a", 4)).endsWith(1L);
    backoff.requireWorking("a");
  }

  private List<Long> pausesAfterEarlyReturns(String broker, int count) {
    return Stream.generate(() -> backoff.pauseAfter(broker, 0, AT_ONCE).toSeconds())
        .limit(count)
        .toList();
  }
}
