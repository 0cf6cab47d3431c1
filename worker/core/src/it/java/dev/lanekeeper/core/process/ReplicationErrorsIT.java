package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A MySQL group reports both a leaving primary and an oversized transaction as error 3100. */
class ReplicationErrorsIT {
  private final List<Long> failedSessions = new CopyOnWriteArrayList<>();

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.MARIADB, OnExhausted.PARK, FirstSequence.ONE);

  @BeforeEach
  void failGroupA() {
    fixture.handlerDoes((message, handle) -> {
      if (message.messageGroup().equals("A")) {
        failedSessions.add(handle.select("select connection_id()").mapTo(Long.class).one());
        handle.execute("signal sqlstate 'HY000' set mysql_errno = 3100");
      }
      return Optional.empty();
    });
  }

  @Test
  void errorUsesNoAttemptAndItsConnectionIsReplaced() {
    TestDelivery delivery = TestDelivery.first();

    fixture.process(unsequenced("A", "1"), delivery);
    fixture.process(unsequenced("A", "1"), delivery);

    assertThat(fixture.failures()).hasSize(2).containsOnly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(failedSessions).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void messageThatAlwaysGetsTheErrorIsParked() {
    TestDelivery delivery = TestDelivery.first();

    for (int i = 1;
        fixture.process(unsequenced("A", "1"), delivery) instanceof Outcome.TryAgain;
        i++) {
      assertThat(i).isLessThan(TimeoutStreak.THRESHOLD_WITHOUT_PROGRESS);
      fixture.process(unsequenced("B", "event-" + i));
    }

    assertThat(fixture.query("select why from held_message")).containsExactly("attempts");
  }
}
