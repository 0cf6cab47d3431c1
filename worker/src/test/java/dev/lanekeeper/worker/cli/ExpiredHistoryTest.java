package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.OldRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** What {@code history} shows of events whose inbox rows have expired. */
@ParameterizedClass
@EachDatabase
class ExpiredHistoryTest {
  @AutoClose private final ProcessingFixture fixture;

  ExpiredHistoryTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @Test
  void eventIsFoundByItsId() {
    fixture.process(unsequenced("A", "x"));
    OldRows.expire(fixture.database().jdbi(), 8);

    assertThat(history("/test/A#x").out()).contains("applied", "its details have expired");
    assertThat(history("/test/A#y").exitCode()).isEqualTo(65);
  }

  @Test
  void groupNamesItsExpiredSequenceNumbers() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    assertThat(history("A").err()).doesNotContain("expired");

    OldRows.expire(fixture.database().jdbi(), 8);
    assertThat(history("A").err()).contains("up to sequence 2 were applied", "have expired");

    fixture.process(sequenced("A", 3));
    assertThat(history("A").err()).contains("before sequence 3 were applied");
  }

  private CommandRun history(String text) {
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), "history", text);
  }
}
