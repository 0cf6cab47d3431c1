package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.CompletionContract;
import org.junit.jupiter.api.Test;

class CompletionTest extends CompletionContract {
  CompletionTest() {
    super(ProducerTool::commandLine);
  }

  @Test
  void shellCompletesCommandsAndTheirOptions() throws Exception {
    assertThat(offered("producer-tool", "rep")).isEqualTo("replay");
    assertThat(offered("producer-tool", "replay", "--who")).isEqualTo("--whole-orders");
    assertThat(offered("producer-tool", "replay", "--input-format", "''"))
        .isEqualTo("CSV JSONL JSON");
  }
}
