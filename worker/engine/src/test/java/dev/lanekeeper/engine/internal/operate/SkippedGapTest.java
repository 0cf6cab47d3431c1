package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Each skipped number gets a row in the inbox, so one action skips 10,000 at most. */
class SkippedGapTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void gapOfTenThousandNumbersIsSkipped() {
    skipGapBefore(10_001);

    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("10001");
  }

  @Test
  void longerGapIsRefusedAndItsGroupStaysParked() {
    assertThatThrownBy(() -> skipGapBefore(10_002))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContainingAll("10001 sequences are missing", "not more than 10000");

    assertThat(fixture.query("select state from message_group")).containsExactly("parked");
  }

  private void skipGapBefore(long sequence) {
    fixture.process(sequenced("A", sequence));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    new GroupOperations(fixture.database().jdbi())
        .execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), new Operator("ada", "a test"));
  }
}
