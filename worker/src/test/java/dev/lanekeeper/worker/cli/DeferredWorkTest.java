package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Commands show deferred messages as normal work. */
@ParameterizedClass
@EachDatabase
class DeferredWorkTest {
  @AutoClose private final ProcessingFixture fixture;

  DeferredWorkTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @Test
  void groupWhoseFirstMessageIsStillRunningIsBusy() {
    fixture.handlerFails();
    fixture.process(sequenced("hot", 1));
    DeferredRows.add(fixture, sequenced("slow", 1), sequenced("hot", 1), sequenced("hot", 2));

    assertThat(run("status"))
        .contains("deferred: 3 messages in 2 groups; most in hot (2), slow (1)")
        .doesNotContain("parked");
    assertThat(run("groups", "explain", "hot"))
        .contains("It is not parked", "a handler hangs", "2 deferred messages");
    assertThat(run("groups", "list")).doesNotContain("hot");
    assertThat(run("find", "/test/hot#1", "--output=json"))
        .contains("\"state\":\"deferred\"", "\"attempts\":1", "\"body\"", "\"last_error\"");
    assertThat(run("find", "key-slow")).contains("/test/slow#1");
  }

  private String run(String... arguments) {
    CommandRun run = CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
