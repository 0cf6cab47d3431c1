package dev.lanekeeper.core.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.LossCause;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rewinds that a worker prints also repair a consumer group with several topics. */
class PrintedRewindTest {

  @ParameterizedTest
  @EnumSource
  void remedyOfLostCommitsNamesThePauseThatOtherTopicsNeed(LossCause cause) {
    CommitLoss loss = new CommitLoss("orders", cause, "evidence", Instant.EPOCH, Instant.EPOCH);

    assertThat(loss.remedy())
        .containsSubsequence("worker.jar pause --reason", "worker.jar rewind", "--reason");
  }
}
