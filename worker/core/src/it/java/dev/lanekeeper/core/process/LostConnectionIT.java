package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One message keeps losing its connection although MariaDB or MySQL is available. */
class LostConnectionIT {
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.MARIADB, OnExhausted.PARK, FirstSequence.ONE);

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void handlerAboveTheIdleTimeoutUsesItsAttempts() {
    assertParkedWithoutOutage((_, handle) -> {
      long session = handle.select("select connection_id()").mapTo(Long.class).one();
      // Druid's firewall would refuse the comment.
      PlainStatements.execute(
          Wrappers.physical(handle.getConnection()),
          "set wait_timeout = 1 /*M! , idle_transaction_timeout = 1 */");
      await()
          .until(() ->
              fixture
                  .query("select 1 from information_schema.processlist where id = " + session)
                  .isEmpty());
      return Optional.empty();
    });
  }

  /** MySQL does not limit updates, so the driver's socket timeout ends them. */
  @Test
  void updateAboveTheSocketTimeoutUsesItsAttempts() {
    assertParkedWithoutOutage((_, handle) -> {
      handle.getConnection().setNetworkTimeout(Runnable::run, 20);
      handle.execute("update message_group set held_count = sleep(0.3) where name = 'A'");
      return Optional.empty();
    });
  }

  private void assertParkedWithoutOutage(MessageHandler slow) {
    fixture.handlerDoes((message, handle) ->
        message.messageGroup().equals("A") ? slow.handle(message, handle) : Optional.empty());
    RawMessage raw = unsequenced("A", "slow");
    TestDelivery state = TestDelivery.first();
    for (int i = 1; fixture.process(raw, state) instanceof Outcome.TryAgain; i++) {
      assertThat(i).isLessThan(TimeoutStreak.THRESHOLD_WITHOUT_PROGRESS);
      fixture.process(sequenced("B", i));
    }

    assertThat(fixture.causes()).noneMatch(new FailureClassifier()::isOutage);
    assertThat(fixture.query("select why || ': ' || last_error from held_message"))
        .singleElement()
        .asString()
        .startsWith("attempts: message " + raw.messageId() + " of group A lost its connection")
        .contains("its handler may exceed");
  }

  @Test
  void messageAboveThePacketSizeIsNamedAndAppliedWithoutStoringItsBody() {
    int limit = Integer.parseInt(fixture.query("select @@max_allowed_packet").get(0));
    RawMessage raw =
        Messages.with(
            unsequenced("A", "large", "x".repeat(limit + 1)), "CE_contenttype", "text/plain");
    TestDelivery state = TestDelivery.first();

    assertThat(fixture.process(raw, state)).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.process(raw, state)).isInstanceOf(Outcome.Applied.class);

    assertThat(fixture.causes()).noneMatch(new FailureClassifier()::isOutage);
    assertThat(fixture.causes().get(0))
        .hasMessageContainingAll(raw.messageId(), "max_allowed_packet = " + limit);
    assertThat(fixture.effects("A")).containsExactly("large");
  }
}
