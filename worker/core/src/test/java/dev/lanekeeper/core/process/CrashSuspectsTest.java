package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Messages that were in work when a process died, of which one may have killed it. */
@ParameterizedClass
@EachDatabase
class CrashSuspectsTest {
  private final ProcessingFixture fixture;

  CrashSuspectsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void suspectsRunOneAfterTheOther() {
    assumeThat(Dialect.of(fixture.database().product()).hasOneTransactionAtATime()).isFalse();
    List<Outcome> besideA = new ArrayList<>();
    startedBySomebodyWhoDied("A", "B");
    TestDelivery runOfB = TestDelivery.repeated();
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals("A")) {
        besideA.add(processInAnotherThread(sequenced("B", 1), runOfB));
        besideA.add(processInAnotherThread(sequenced("C", 1), TestDelivery.repeated()));
      }
      return Optional.empty();
    });

    assertThat(fixture.process(sequenced("A", 1), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(besideA.get(0)).isInstanceOf(Outcome.TryAgain.class);
    assertThat(besideA.get(1)).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.effects("B")).isEmpty();
    assertThat(fixture.process(sequenced("B", 1), runOfB)).isInstanceOf(Outcome.Applied.class);

    assertThat(fixture.query("select message_group || attempts from inbox order by message_group"))
        .containsExactly("A1", "B1", "C1");
    assertThat(fixture.failures()).isEmpty();
  }

  @Test
  void suspectThatFailsLetsTheNextOneIn() {
    startedBySomebodyWhoDied("A", "B");
    fixture.handlerFails();
    assertThat(fixture.process(sequenced("A", 1), TestDelivery.repeated()))
        .isInstanceOf(Outcome.TryAgain.class);
    fixture.handlerSucceeds();
    assertThat(fixture.process(sequenced("B", 1), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);
  }

  /** Otherwise the next worker would wait for this attempt for as long as this worker lives. */
  @Test
  void suspectThatLosesItsLeaseGivesItsAttemptBack() {
    Envelope suspect = TestDelivery.withLease(() -> false).envelope(sequenced("A", 1)).asSuspect();

    assertThat(fixture.processing().processor().process(List.of(suspect), HandlerSlot.NONE))
        .isInstanceOf(Outcome.Unprocessed.class);

    assertThat(fixture.query("select count(started_by) from attempt")).containsExactly("0");
  }

  /** No redelivery shows this crash, so the message could otherwise kill workers without end. */
  @Test
  void crashOnAHeldMessageUsesAnAttempt() {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    fixture.process(sequenced("A", 1));
    fixture.processing().gapTimeout().resumeClosedGaps();
    fixture.handlerDoes((_, _) -> {
      throw new Death();
    });

    for (int crash = 0; crash <= ProcessingFixture.MAX_ATTEMPTS; crash++) {
      assertThatThrownBy(() -> fixture.drain("A")).isInstanceOf(Death.class);
      fixture.simulateCrash();
    }

    assertThat(fixture.drain("A")).singleElement().isInstanceOf(Outcome.Parked.class);
  }

  private Outcome processInAnotherThread(RawMessage message, TestDelivery state) {
    return CompletableFuture.supplyAsync(() -> fixture.process(message, state)).join();
  }

  private void startedBySomebodyWhoDied(String... groups) {
    for (String group : groups) {
      fixture.handlerDoes((_, _) -> {
        throw new Death();
      });
      assertThatThrownBy(() -> fixture.process(sequenced(group, 1), TestDelivery.repeated()))
          .isInstanceOf(Death.class);
    }
    fixture.simulateCrash();
    fixture.handlerSucceeds();
  }

  /** Stands for the end of the process: nobody handles it. */
  private static final class Death extends VirtualMachineError {
    private static final long serialVersionUID = 1L;
  }
}
