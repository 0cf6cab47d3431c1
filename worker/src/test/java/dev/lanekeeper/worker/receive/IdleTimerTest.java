package dev.lanekeeper.worker.receive;

import static org.assertj.core.api.Assertions.assertThat;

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
    now.addAndGet(IDLE.multipliedBy(2).toNanos());
    assertThat(timer.isIdleFor(IDLE)).isFalse();
  }

  @Test
  void longPollFromBeforeTheLastAcknowledgementIsNotIdleTime() {
    timer.receiveStarted();
    timer.acknowledged(Acknowledgement.ACCEPTED);
    now.addAndGet(Duration.ofSeconds(19).toNanos());

    assertThat(timer.isIdleFor(IDLE)).isFalse();
  }

  @Test
  void leaseOfAFailedReceiveIsNotIdleTime() {
    timer.receiveFailed(new IllegalStateException("cannot decompress"));
    timer.received(1);
    assertIdleOnlyAfterTheLease();
  }

  @Test
  void leaseAfterARefusedAcknowledgementIsNotIdleTime() {
    timer.acknowledged(Acknowledgement.REFUSED);
    assertIdleOnlyAfterTheLease();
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
    now.addAndGet(Duration.ofSeconds(seconds).toNanos());
    timer.received(0);
  }
}
