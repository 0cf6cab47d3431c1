package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.CompletionContract;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CompletionTest extends CompletionContract {
  CompletionTest() {
    super(() -> WorkerCommand.commandLine((_, _) -> Optional.empty()));
  }

  @Test
  void shellCompletesCommandsAndTheirOptions() throws Exception {
    assertThat(offered("worker.jar", "doc")).isEqualTo("doctor");
    assertThat(offered("worker.jar", "run", "--invis")).isEqualTo("--invisible-time");
    assertThat(offered("worker.jar", "groups", "red")).isEqualTo("redrive");
  }
}
