package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.OldRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import java.util.stream.Stream;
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

  @Test
  void groupWithoutNumbersReportsThatEarlierEventsMayHaveExpired() {
    fixture.process(unsequenced("A", "x"));
    assertThat(history("A", "--since=30d").exitCode()).isZero();

    OldRows.expire(fixture.database().jdbi(), 8);
    fixture.process(unsequenced("A", "y"));

    assertThat(history("A").err()).contains("may have expired");
    assertThat(history("A").exitCode()).isZero();
    assertThat(history("A", "--since=30d").exitCode()).isEqualTo(65);
    assertThat(history("A", "--since=6d").exitCode()).isZero();
    assertThat(history("A", "--since=6d").err()).doesNotContain("expired");
  }

  @Test
  void groupWithAllItsNumbersIsCompleteAlthoughOthersHaveExpired() {
    fixture.process(sequenced("A", 1));
    OldRows.expire(fixture.database().jdbi(), 8);
    fixture.process(sequenced("B", 1));
    fixture.process(sequenced("B", 2));

    CommandRun run = history("B", "--since=30d");

    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  @Test
  void rowOfASkippedGapDoesNotHideTheExpiryOfLaterEvents() {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    CommandRun.of(fixture, (_, _) -> Optional.empty(), "groups", "skip-head", "A", "--reason=lost");
    fixture.drain("A");
    OldRows.expire(fixture.database().jdbi(), 8);
    fixture.process(sequenced("A", 3));

    assertThat(fixture.effects("A")).containsExactly("2", "3");
    assertThat(history("A").err()).contains("expired");
  }

  @Test
  void deletedGroupIsNotOnlyCalledUnknown() {
    fixture.process(Messages.last("A", 1));
    OldRows.expire(fixture.database().jdbi(), 100);

    assertThat(history("A").err()).contains("never seen", "or its details have expired");
  }

  private CommandRun history(String... arguments) {
    return CommandRun.of(
        fixture,
        (_, _) -> Optional.empty(),
        Stream.concat(Stream.of("history"), Stream.of(arguments)).toArray(String[]::new));
  }
}
