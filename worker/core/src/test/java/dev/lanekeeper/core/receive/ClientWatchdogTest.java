package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClientWatchdogTest {
  private long now = Long.MAX_VALUE - Duration.ofSeconds(5).toNanos(); // Tests overflow.
  private final ClientWatchdog watchdog = new ClientWatchdog(() -> now);

  @Test
  void silenceLastsFromTheFirstPendingReceiveUntilOneReturns() {
    advanceSeconds(10);
    assertThat(watchdog.silentFor()).isZero();
    watchdog.receiveStarted();
    advanceSeconds(10);
    watchdog.receiveStarted();
    advanceSeconds(10);
    assertThat(watchdog.silentFor()).isEqualTo(Duration.ofSeconds(20));
    watchdog.receiveEnded();
    advanceSeconds(10);
    assertThat(watchdog.silentFor()).isZero();
  }

  @Test
  void pauseDoesNotCountAsSilence() {
    ReceiveSwitch receiving = new ReceiveSwitch(watchdog, new ManualTimer());
    watchdog.receiveStarted();
    receiving.pause();
    assertThat(watchdog.silentFor()).isZero();
    watchdog.receiveStarted(); // From a loop that passed the switch just before the pause.
    advanceSeconds(600);
    receiving.resume();
    assertThat(watchdog.silentFor()).isZero();
  }

  private void advanceSeconds(int seconds) {
    now += Duration.ofSeconds(seconds).toNanos();
  }
}
