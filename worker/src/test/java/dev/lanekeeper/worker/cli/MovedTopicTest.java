package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Commands on a consumer group that has moved from the default topic to another. */
class MovedTopicTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void commandWithoutATopicCoversBothTopics() {
    new GroupOperations(fixture.database().jdbi())
        .execute(
            new GroupKey(CONSUMER_GROUP, "ledger", "paused-before"),
            StateAction.PAUSE,
            Operator.of("ada", ""));
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("parked-after", 1));

    assertThat(run("groups", "show", "paused-before").exitCode()).isZero();
    assertThat(run("groups", "redrive", "--all-parked", "--dry-run").out())
        .contains("parked-after");
  }

  private CommandRun run(String... arguments) {
    return CommandRun.onDatabase(
        fixture,
        Stream.concat(Stream.of(arguments), Stream.of("--group", CONSUMER_GROUP))
            .toArray(String[]::new));
  }
}
