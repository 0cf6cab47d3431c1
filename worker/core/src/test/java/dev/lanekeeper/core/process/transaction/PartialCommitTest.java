package dev.lanekeeper.core.process.transaction;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.Connection;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** A handler commits inside its transaction, in a way that the connection cannot refuse. */
@ParameterizedClass
@EachDatabase
class PartialCommitTest {
  private static final Outcome PARKED = new Outcome.Parked(Fate.HELD, Reason.PARTLY_APPLIED);

  private final ProcessingFixture fixture;

  PartialCommitTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE);
    fixture.handlerDoes((_, handle) -> {
      handle.getConnection().unwrap(Connection.class).commit();
      throw new IllegalStateException("the second half failed");
    });
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void groupIsParkedWithoutARetryAlthoughItsLastMessageEndedIt() {
    assertThat(fixture.processWithRetries(Messages.last("A", 1))).isEqualTo(PARKED);

    assertThat(fixture.runs()).isOne();
    assertThat(fixture.query("select state || ' ' || last_sequence from message_group"))
        .containsExactly("parked 0");
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("may be partly applied", "the second half failed");
    repairAndRedrive();
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void redrivenMessageKeepsItsPosition() {
    fixture.process(unsequenced("A", "first"));
    fixture.process(unsequenced("A", "second"));

    assertThat(fixture.redrive("A")).containsExactly(PARKED);

    repairAndRedrive();
    assertThat(fixture.effects("A")).containsExactly("first", "second");
    assertThat(fixture.query("select state || ' ' || held_count from message_group"))
        .containsExactly("open 0");
  }

  @Test
  void commitOfAnotherWorkerIsNotPartial() {
    DatabaseProduct product = fixture.database().product();
    RawMessage raw = unsequenced("A", "x");
    try (ProcessingFixture other =
        new ProcessingFixture(product, TestDatabases.settings(fixture.url()))) {
      fixture.handlerDoes((_, handle) -> {
        handle.execute("rollback");
        other.process(raw);
        return Optional.empty();
      });

      assertThat(fixture.processWithRetries(raw)).isInstanceOf(Outcome.Duplicate.class);
    }
    assertThat(fixture.effects("A")).containsExactly("x");
  }

  private void repairAndRedrive() {
    fixture.database().jdbi().useHandle(handle -> handle.execute("delete from effect_log"));
    fixture.handlerSucceeds();
    fixture.redrive("A");
  }
}
