package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.StallDetector;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdleTimerTest {
  private static final Duration IDLE = Duration.ofSeconds(8);

  private final AtomicLong now = new AtomicLong();
  private final IdleTimer timer = new IdleTimer(Duration.ofSeconds(30), now::get);

  @Test
  void emptyReceivesAreIdleTime() {
    pollEmpty(5);
    assertThat(timer.isIdleFor(IDLE)).isFalse();
    pollEmpty(5);
    assertThat(timer.isIdleFor(IDLE)).isTrue();
  }

  @Test
  void workerIsNotIdleBeforeItsFirstReceiveHasReturned() {
    timer.receiveStarted();
    pass(16);
    assertThat(timer.isIdleFor(IDLE)).isFalse();
  }

  @Test
  void longPollFromBeforeTheLastAcknowledgementIsNotIdleTime() {
    timer.receiveStarted();
    timer.acknowledged(Acknowledgement.ACCEPTED);
    pass(19);

    assertThat(timer.isIdleFor(IDLE)).isFalse();
  }

  @Test
  void leaseOfAFailedReceiveIsNotIdleTime() {
    timer.receiveFailed();
    timer.received(1);
    assertIdleOnlyAfterTheLease();
  }

  @Test
  void leaseAfterARefusedAcknowledgementIsNotIdleTime() {
    timer.acknowledged(Acknowledgement.REFUSED);
    assertIdleOnlyAfterTheLease();
  }

  @Test
  void leaseAfterAFailedReturnIsNotIdleTime() {
    timer.handBackEnded(false);

    assertIdleOnlyAfterTheLease();
  }

  @Test
  void timerStartsAgainAfterAStallOfTheProcess() {
    pollEmpty(5);
    timer.receiveStarted();
    now.addAndGet(IDLE.toNanos());
    timer.received(0);

    assertThat(timer.isIdleFor(IDLE)).isFalse();
    pollEmpty(5);
    assertThat(timer.isIdleFor(IDLE)).isFalse();
    pollEmpty(5);
    assertThat(timer.isIdleFor(IDLE)).isTrue();
  }

  private void assertIdleOnlyAfterTheLease() {
    pollEmpty(30);
    pollEmpty(5);
    assertThat(timer.isIdleFor(IDLE)).isFalse();
    pollEmpty(5);
    assertThat(timer.isIdleFor(IDLE)).isTrue();
  }

  private void pollEmpty(int seconds) {
    timer.receiveStarted();
    pass(seconds);
    timer.received(0);
  }

  /** Lets time pass while the process runs. */
  private void pass(int seconds) {
    for (long i = Duration.ofSeconds(seconds).dividedBy(StallDetector.CHECK_INTERVAL); i > 0; i--) {
      now.addAndGet(StallDetector.CHECK_INTERVAL.toNanos());
      timer.isIdleFor(IDLE);
    }
  }
}
