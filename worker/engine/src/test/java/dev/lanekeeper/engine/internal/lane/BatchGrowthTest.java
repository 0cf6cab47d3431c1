package dev.lanekeeper.engine.internal.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.internal.process.BatchLimits;
import dev.lanekeeper.engine.internal.process.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchGrowthTest {
  private final BatchGrowth growth = new BatchGrowth(new BatchLimits(32, 256), 16);

  @ParameterizedTest
  @CsvSource({"8192,1,256", "1024,1,64", "256,1,32", "8192,5,100", "8192,20,32"})
  void batchesGrowOnlyForAQuickHandlerAndLeaveWorkForEveryThread(
      int received, int millisPerMessage, int limit) {
    growth.addReceived(received);
    assertThat(growth.limit()).isEqualTo(32);

    succeed(300, millisPerMessage);

    assertThat(growth.limit()).isEqualTo(limit);
  }

  @Test
  void failedBatchEndsTheGrowth() {
    growth.addReceived(8192);
    succeed(300, 1);

    growth.ended(256, Duration.ZERO, new Outcome.Split(List.of()));
    succeed(3, 1);

    assertThat(growth.limit()).isEqualTo(35);
  }

  private void succeed(int batches, long millisPerMessage) {
    for (int i = 0; i < batches; i++) {
      int messages = growth.limit();
      growth.ended(
          messages, Duration.ofMillis(messages * millisPerMessage), new Outcome.Applied(false));
    }
  }
}
