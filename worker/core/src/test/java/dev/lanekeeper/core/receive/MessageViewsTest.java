package dev.lanekeeper.core.receive;

import static dev.lanekeeper.testing.Messages.sequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.broker.CompressedBodies;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.junit.jupiter.api.Test;

class MessageViewsTest {

  @Test
  void bodyThatDoesNotMatchItsChecksumIsRejectedWithItsBytes() {
    RawMessage damaged = MessageViews.raw(view(true));
    assertThat(damaged.body()).isEqualTo("{}".getBytes(UTF_8));
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      assertThat(fixture.process(damaged, TestDelivery.first()))
          .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.REJECTED));
      assertThat(fixture.runs()).isZero();
    }
  }

  @Test
  void intactBodyIsNotMarkedAsDamaged() {
    assertThat(MessageViews.raw(view(false)).properties()).doesNotContainKey(CompressedBodies.MARK);
  }

  private static MessageViewImpl view(boolean corrupted) {
    return TestViews.view(sequenced("A", 1), "{}".getBytes(UTF_8), corrupted);
  }
}
