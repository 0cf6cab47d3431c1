package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.inGroup;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.retention.OldRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedStream;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bank numbers the rows of each account, so the fees of two accounts are equal in all fields. */
@ParameterizedClass
@EachDatabase
class IdInAnotherGroupTest {
  private static final RawMessage FEE = unsequenced("giro", "20260331-1");
  private static final Outcome CONFLICT = new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT);

  @AutoClose private final ProcessingFixture fixture;

  IdInAnotherGroupTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"content", "id"})
  void secondGroupIsParkedWithTheNameOfTheFirst(String comparison) {
    fixture.uses(RecordedStream.rules("--dedup-compare " + comparison));
    fixture.process(FEE);

    assertThat(fixture.process(inGroup("savings", FEE))).isEqualTo(CONFLICT);
    assertThat(fixture.query("select last_error from held_message"))
        .singleElement()
        .asString()
        .contains("in the message group \"giro\"");
    assertThat(fixture.redrive("savings")).singleElement().isInstanceOf(Outcome.Parked.class);
  }

  @Test
  void sharedTransactionDoesNotSkipTheSecondMessage() {
    assertThat(fixture.processTogether(List.of(FEE, inGroup("savings", FEE))))
        .isInstanceOf(Outcome.Split.class);
  }

  @Test
  void digestKnowsItsGroup() {
    fixture.process(FEE);
    expire();

    assertDuplicate(inGroup("giro", FEE));
    assertDuplicate(inGroup(QueueGroup.name("a", 1), FEE));
    assertThat(fixture.process(inGroup("savings", FEE))).isEqualTo(CONFLICT);
  }

  @Test
  void repeatOfAMessageWithoutAGroupMayArriveAnywhere() {
    fixture.process(inGroup(QueueGroup.name("a", 0), FEE));

    assertDuplicate(inGroup(QueueGroup.name("a", 1), FEE));
    assertDuplicate(FEE);
    expire();
    assertDuplicate(FEE);
  }

  @Test
  void repeatIsSkippedIfEachMessageIsItsOwnGroup() {
    fixture.uses(RecordedStream.rules("--group-key message"));
    fixture.process(fixture.grouped(inGroup("", FEE)));

    assertDuplicate(fixture.grouped(inGroup("", FEE)));
  }

  @Test
  void redeliveryIsSkippedAfterTheGroupKeyHasChanged() {
    RawMessage delivered = inGroup("", FEE);
    fixture.uses(RecordedStream.rules("--dedup-key message-id --group-key tag"));
    fixture.process(fixture.grouped(delivered));
    fixture.uses(RecordedStream.rules("--dedup-key message-id --group-key json:/id"));

    assertDuplicate(fixture.grouped(delivered));
    expire();
    assertDuplicate(fixture.grouped(delivered));
  }

  private void assertDuplicate(RawMessage repeat) {
    assertThat(fixture.process(repeat)).isInstanceOf(Outcome.Duplicate.class);
  }

  private void expire() {
    OldRows.expire(fixture.database().jdbi(), 8);
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
  }
}
