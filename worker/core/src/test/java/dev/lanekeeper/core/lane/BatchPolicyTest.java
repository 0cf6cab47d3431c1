package dev.lanekeeper.core.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.held.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchPolicyTest {
  private final BatchPolicy policy = new BatchPolicy(new BatchLimits(32, 256), 16, () -> 0);
  private final BatchPolicy.Contest contest = new BatchPolicy.Contest(0);
  private long seconds;

  @ParameterizedTest
  @CsvSource({"8192,1,256", "1024,1,64", "256,1,32", "8192,5,100", "8192,20,32"})
  void batchesGrowOnlyForAQuickHandlerAndLeaveWorkForEveryThread(
      int received, int millisPerMessage, int limit) {
    policy.addReceived(received);
    assertThat(policy.limit()).isEqualTo(32);

    succeed(300, millisPerMessage);

    assertThat(policy.limit()).isEqualTo(limit);
  }

  @Test
  void heldMessagesDoNotLetBatchesGrow() {
    policy.addReceived(8192);

    policy.ended(32, HandlerClock.Usage.NONE, new Outcome.Held(Reason.BEHIND));

    assertThat(policy.limit()).isEqualTo(32);
  }

  @Test
  void failedBatchEndsTheGrowth() {
    policy.addReceived(8192);
    succeed(300, 1);

    policy.ended(256, HandlerClock.Usage.NONE, new Outcome.Split(List.of()));
    succeed(3, 1);

    assertThat(policy.limit()).isEqualTo(35);
  }

  @Test
  void batchesStaySmallAfterRunningOutOfTimeUntilTheHandlerIsQuick() {
    policy.ended(
        32,
        new HandlerClock.Usage(17, Duration.ofMillis(3400), true),
        new Outcome.Split(List.of()));
    succeed(10, 200);
    assertThat(policy.limit()).isEqualTo(7);

    succeed(3, 1);
    assertThat(policy.limit()).isEqualTo(32);
  }

  @Test
  void fasterWayIsUsedAlmostAlwaysAndAChangeIsNoticed() {
    assertThat(secondsWithBatches(3000, 1000)).isGreaterThan(290);
    secondsWithBatches(100, 1000);
    assertThat(secondsWithBatches(100, 1000)).isBetween(1, 10);
  }

  /** Runs for five minutes with the given rates. */
  private int secondsWithBatches(int ofBatches, int ofSingles) {
    int count = 0;
    for (int round = 0; round < 300; round++) {
      count += contest.usesBatches() ? 1 : 0;
      contest.count(
          contest.usesBatches() ? ofBatches : ofSingles, Duration.ofSeconds(++seconds).toNanos());
    }
    return count;
  }

  private void succeed(int batches, long millisPerMessage) {
    for (int i = 0; i < batches; i++) {
      int messages = policy.limit();
      policy.ended(
          messages,
          new HandlerClock.Usage(messages, Duration.ofMillis(messages * millisPerMessage), false),
          new Outcome.Applied(false));
    }
  }
}
