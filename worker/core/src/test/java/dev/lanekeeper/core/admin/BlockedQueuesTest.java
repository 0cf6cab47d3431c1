package dev.lanekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BlockedQueuesTest {
  private static final Duration INVISIBLE = Duration.ofSeconds(30);
  private static final Duration THRESHOLD = INVISIBLE.plusMinutes(3);

  private final List<String> events = new ArrayList<>();
  private long now = Long.MAX_VALUE - Duration.ofMinutes(1).toNanos(); // Tests overflow.
  private final BlockedQueues queues =
      new BlockedQueues(
          INVISIBLE,
          () -> now,
          new BlockedQueues.Listener() {
            @Override
            public void blocked(QueueState queue, Duration since) {
              events.add(queue.name() + " is blocked");
            }

            @Override
            public void unblocked(QueueState queue, Duration after) {
              events.add(queue.name() + " moves after " + after);
            }
          });

  @Test
  void blockedQueueAndItsRecoveryAreEachReportedOnce() {
    queues.update(List.of(queue(0, 9, 4)));
    for (int poll = 0; poll < 3; poll++) {
      advance(THRESHOLD);
      queues.update(List.of(queue(0, 9, 4)));
      assertThat(queues.blocked()).as("poll " + poll).isEqualTo(poll == 0 ? 0 : 1);
    }
    advance(Duration.ofSeconds(1));
    queues.update(List.of(queue(0, 9, 5)));
    queues.update(List.of(queue(0, 9, 5)));
    assertThat(queues.blocked()).isZero();
    assertThat(events).containsExactly("broker/0 is blocked", "broker/0 moves after PT10M31S");
  }

  @Test
  void advancingAndEmptyQueuesAreNotReportedAsBlocked() {
    for (int poll = 0; poll < 20; poll++) {
      queues.update(List.of(queue(0, 100, poll), queue(1, 7, 7), queue(2, 8, 3)));
      advance(Duration.ofMinutes(1));
    }
    assertThat(events).containsExactly("broker/2 is blocked");
    assertThat(queues.blocked()).isEqualTo(1);
  }

  @Test
  void timeSpentEmptyDoesNotCountAsBlocked() {
    queues.update(List.of(queue(0, 5, 5)));
    advance(Duration.ofHours(1));
    queues.update(List.of(queue(0, 5, 5)));
    queues.update(List.of(queue(0, 6, 5)));
    advance(THRESHOLD);
    queues.update(List.of(queue(0, 6, 5)));
    assertThat(events).isEmpty();
  }

  @Test
  void outageDoesNotCountAsBlocked() {
    queues.update(List.of(queue(0, 9, 4)));
    advance(THRESHOLD.multipliedBy(5));
    queues.restartTimers();
    queues.update(List.of(queue(0, 9, 4)));
    assertThat(events).isEmpty();
    advance(THRESHOLD.plusSeconds(1));
    queues.update(List.of(queue(0, 9, 4)));
    assertThat(events).containsExactly("broker/0 is blocked");
  }

  @Test
  void removedQueueIsForgotten() {
    queues.update(List.of(queue(0, 9, 4)));
    advance(THRESHOLD.plusSeconds(1));
    queues.update(List.of(queue(0, 9, 4)));
    queues.update(List.of());
    assertThat(queues.blocked()).isZero();
  }

  private void advance(Duration time) {
    now += time.toNanos();
  }

  private static QueueState queue(int number, long sent, long acknowledged) {
    return new QueueState("broker", number, sent, acknowledged, Optional.empty());
  }
}
