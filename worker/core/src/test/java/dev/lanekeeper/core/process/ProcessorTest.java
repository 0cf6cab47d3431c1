package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** The conformance suite of message processing: the same on every database. */
@ParameterizedClass
@EachDatabase
class ProcessorTest {
  private final ProcessingFixture fixture;

  ProcessorTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void messageIsAppliedOnceAndDuplicatesReturnItsResult() {
    fixture.handlerDoes((message, _) -> Optional.of("result of " + message.dedupKey().id()));

    assertThat(fixture.process(sequenced("A", 1))).isEqualTo(new Outcome.Applied(false));
    assertThat(fixture.process(sequenced("A", 1)))
        .isEqualTo(new Outcome.Duplicate(Optional.of("result of 1")));
    assertThat(fixture.process(redelivered(sequenced("A", 1), 2)))
        .isEqualTo(new Outcome.Duplicate(Optional.of("result of 1")));

    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.query("select fate || ' ' || attempts from inbox"))
        .containsExactly("applied 1");
  }

  @Test
  void earlyMessagesAreHeldAndDrainInOrderOnceTheGapCloses() {
    assertThat(fixture.process(sequenced("A", 3))).isEqualTo(new Outcome.Held(Reason.EARLY));
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.EARLY));
    assertThat(fixture.process(sequenced("A", 2)))
        .isEqualTo(new Outcome.Duplicate(Optional.empty()));
    assertThat(fixture.effects("A")).isEmpty();
    assertThat(fixture.query("select state || ' ' || held_count from message_group"))
        .containsExactly("waiting 2");

    assertThat(fixture.process(sequenced("A", 1))).isEqualTo(new Outcome.Applied(true));
    assertThat(fixture.groupsToDrain()).containsExactly(ProcessingFixture.key("A"));
    assertThat(fixture.drain("A"))
        .containsExactly(new Outcome.Applied(true), new Outcome.Applied(false));

    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
    assertThat(fixture.query("select state || ' ' || held_count from message_group"))
        .containsExactly("open 0");
    assertThat(fixture.query("select event_id from held_message")).isEmpty();
    assertThat(fixture.groupsToDrain()).isEmpty();
  }

  @Test
  void messageWhoseInboxRowIsGoneIsStillRefusedByTheHighWaterMark() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.database().jdbi().useHandle(handle -> handle.execute("delete from inbox"));

    assertThat(fixture.process(sequenced("A", 1)))
        .isEqualTo(new Outcome.Duplicate(Optional.empty()));
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void sameDedupKeyWithOtherContentIsAConflictAndBothStayReadable() {
    fixture.process(sequenced("A", 1, "{\"amount\":10.00}"));

    assertThat(fixture.process(sequenced("A", 1, "{\"amount\":1.00E1}")))
        .isEqualTo(new Outcome.Duplicate(Optional.empty()));
    assertThat(fixture.process(sequenced("A", 1, "{\"amount\":10.01}")))
        .isEqualTo(new Outcome.DeadLettered(Fate.CONFLICT, Reason.CONFLICT, false));

    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.query("select why || ' ' || status from held_message"))
        .containsExactly("conflict dead");
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("same dedup key", "the bodies differ at \"/amount\"");
  }

  @Test
  void sameSequenceWithAnotherDedupKeyIsAConflict() {
    fixture.process(sequenced("A", 1));

    assertThat(fixture.process(with(sequenced("A", 1), "CE_id", "other")))
        .isEqualTo(new Outcome.DeadLettered(Fate.CONFLICT, Reason.CONFLICT, false));
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void handlerThatFailsTwiceSucceedsInItsThirdAttempt() {
    fixture.handlerDoes((message, _) -> {
      if (message.attempt() < 3) {
        throw new IllegalStateException("attempt " + message.attempt());
      }
      return Optional.empty();
    });

    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);

    assertThat(fixture.runs()).isEqualTo(3);
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.query("select attempts from inbox")).containsExactly("3");
    assertThat(fixture.query("select event_id from attempt")).isEmpty();
  }

  @Test
  void handlerThatAlwaysFailsRunsExactlyAsOftenAsAllowedAndTheGroupMovesOn() {
    fixture.handlerFails();
    RawMessage poison = sequenced("A", 1);

    assertThat(fixture.processWithRetries(poison))
        .isEqualTo(new Outcome.DeadLettered(Fate.DEAD_LETTERED, Reason.ATTEMPTS, false));
    assertThat(fixture.processWithRetries(redelivered(poison, 2)))
        .isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.runs()).isEqualTo(ProcessingFixture.MAX_ATTEMPTS);

    fixture.handlerSucceeds();
    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.effects("A")).containsExactly("2");
    assertThat(
            fixture.query("select status || ' ' || attempts || ' ' || event_id from held_message"))
        .containsExactly("dead 3 1");
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("the handler is broken");
  }

  @Test
  void attemptsAreCountedAcrossCrashes() {
    RawMessage poison = redelivered(sequenced("A", 1), 2);
    for (int crash = 0; crash <= ProcessingFixture.MAX_ATTEMPTS; crash++) {
      int counted = crash; // The first crash may have been caused by a neighbour.

      fixture.handlerDoes((_, _) -> {
        // What another connection sees now is what would be left if the process died here.
        assertThat(fixture.query("select started from attempt"))
            .containsExactly(String.valueOf(counted));
        throw new SimulatedCrash();
      });
      assertThatThrownBy(() -> fixture.process(poison, TestDelivery.repeated()))
          .isInstanceOf(SimulatedCrash.class);
      fixture.simulateCrash();
    }
    assertThat(fixture.process(poison, TestDelivery.repeated()))
        .isEqualTo(new Outcome.DeadLettered(Fate.DEAD_LETTERED, Reason.ATTEMPTS, false));
    assertThat(fixture.runs()).isEqualTo(1 + ProcessingFixture.MAX_ATTEMPTS);
    assertThat(fixture.query("select last_error from held_message").get(0)).contains("did not end");
    assertThat(fixture.attempts()).last().isEqualTo(ProcessingFixture.MAX_ATTEMPTS);
  }

  @Test
  void neighbourOfACrashKeepsItsAttemptsAndWaitsForTheSuspectOfAnotherConsumer() {
    RawMessage fatal = redelivered(sequenced("A", 1), 2);
    RawMessage neighbour = redelivered(sequenced("B", 1), 2);
    fixture.handlerDoes((_, _) -> {
      throw new SimulatedCrash();
    });
    for (RawMessage running : List.of(fatal, neighbour)) {
      assertThatThrownBy(() -> fixture.process(running, TestDelivery.repeated()))
          .isInstanceOf(SimulatedCrash.class);
    }
    fixture.simulateCrash();
    SuspectSlot slot = new SuspectSlot(System::nanoTime);
    Attempt ofOtherTopic =
        new Attempt(
            TestDelivery.toDefer(fatal).envelope(), fixture.processing().processor().decoder());
    assertThat(slot.tryEnter(ofOtherTopic)).isTrue();
    fixture.uses(slot);
    fixture.handlerSucceeds();

    assertThat(fixture.process(neighbour, TestDelivery.repeated()))
        .isInstanceOf(Outcome.TryAgain.class);
    slot.leave(ofOtherTopic);
    assertThat(fixture.process(neighbour, TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
  }

  @Test
  void messageThatWasRetryingAtACleanStopIsNoSuspect() {
    RawMessage message = sequenced("A", 1);
    fixture.handlerFails();
    fixture.process(message);
    SuspectSlot slot = new SuspectSlot(() -> 0);
    assertThat(slot.tryEnter(attemptOn("other"))).isTrue();
    fixture.uses(slot);
    fixture.handlerSucceeds();

    assertThat(fixture.process(redelivered(message, 2), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("2");
  }

  @Test
  void hangingSuspectLosesItsIsolation() {
    AtomicLong now = new AtomicLong();
    SuspectSlot slot = new SuspectSlot(now::get);
    Attempt hanging = attemptOn("A");
    assertThat(slot.tryEnter(hanging)).isTrue();

    now.set(SuspectSlot.MAX_ISOLATION.toNanos());

    assertThat(slot.tryEnter(attemptOn("B"))).isTrue();
    slot.leave(hanging);
    assertThat(slot.tryEnter(attemptOn("C"))).isFalse();
  }

  private Attempt attemptOn(String group) {
    return new Attempt(
        TestDelivery.first().envelope(sequenced(group, 1)),
        fixture.processing().processor().decoder());
  }

  @Test
  void missingWorkerTableCostsNoAttempt() {
    List<String> tables = List.of("inbox", "message_group");
    for (String table : tables) {
      rename(table, table + "_away");
      TestDelivery state = TestDelivery.first();
      for (int i = 0; i <= ProcessingFixture.MAX_ATTEMPTS; i++) {
        assertThat(fixture.process(sequenced("A", 1), state)).isInstanceOf(Outcome.TryAgain.class);
      }
      rename(table + "_away", table);
    }
    assertThat(fixture.failures()).containsOnly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.internalStatementFailures()).hasSize(tables.size());
    assertThat(fixture.query("select event_id from attempt")).isEmpty();
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
  }

  private void rename(String table, String name) {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("alter table " + table + " rename to " + name));
  }

  @Test
  void failureToRecordADecisionIsReportedOncePerMessage() {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("alter table attempt rename to attempt_away"));
    TestDelivery state = TestDelivery.repeated();
    for (int i = 0; i < 3; i++) {
      assertThat(fixture.process(sequenced("A", 1), state)).isInstanceOf(Outcome.TryAgain.class);
    }
    assertThat(fixture.internalStatementFailures()).hasSize(1);

    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("alter table attempt_away rename to attempt"));
    assertThat(fixture.process(sequenced("A", 1), state)).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
  }

  /** Simulates a process crash: the worker does not handle this error. */
  private static final class SimulatedCrash extends VirtualMachineError {
    private static final long serialVersionUID = 1L;
  }

  @Test
  void environmentFailureIsNotCountedByTheNextProcess() {
    RawMessage message = redelivered(sequenced("A", 1), 2);
    for (int i = 0; i < 2 * ProcessingFixture.MAX_ATTEMPTS; i++) {
      fixture.handlerDoes((_, _) -> {
        throw new SQLTransientConnectionException("pool is empty");
      });
      assertThat(fixture.process(message, TestDelivery.repeated()))
          .isInstanceOf(Outcome.TryAgain.class);
    }
    fixture.handlerSucceeds();
    assertThat(fixture.process(message, TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
  }

  @Test
  void environmentFailureCostsNoAttempt() {
    TestDelivery state = TestDelivery.repeated();
    fixture.handlerDoes((_, _) -> {
      throw new SQLTransientConnectionException("pool is empty");
    });
    for (int i = 0; i < 10; i++) {
      assertThat(fixture.process(sequenced("A", 1), state)).isInstanceOf(Outcome.TryAgain.class);
    }
    fixture.handlerSucceeds();

    assertThat(fixture.process(sequenced("A", 1), state)).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.failures()).containsOnly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
  }

  /** The rollback also removes the inbox row, so acknowledging the message would lose it. */
  @Test
  void rollbackByTheHandlerIsAFailure() {
    fixture.handlerDoes((_, handle) -> {
      handle.rollback();
      return Optional.empty();
    });
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isInstanceOf(Outcome.DeadLettered.class);
    assertThat(fixture.query("select last_error from held_message").toString())
        .contains("rollback() is not allowed");
  }

  @Test
  void tryAgainExceptionSetsTheDelayAndCostsAnAttempt() {
    TestDelivery state = TestDelivery.first();
    fixture.handlerDoes((message, _) -> {
      Duration delay = message.attempt() == 1 ? Duration.ofSeconds(3) : Duration.ofHours(1);
      throw new TryAgainException("not yet", delay);
    });

    assertThat(delayOf(fixture.process(sequenced("A", 1), state))).isEqualTo(Duration.ofSeconds(3));
    assertThat(delayOf(fixture.process(sequenced("A", 1), state)))
        .isEqualTo(ProcessingFixture.MAX_RETRY_AFTER);
    assertThat(fixture.process(sequenced("A", 1), state))
        .isEqualTo(new Outcome.DeadLettered(Fate.DEAD_LETTERED, Reason.ATTEMPTS, false));
    assertThat(fixture.query("select last_error from held_message").get(0)).contains("not yet");
  }

  @Test
  void environmentExceptionSetsTheDelayAndCostsNoAttempt() {
    TestDelivery state = TestDelivery.repeated();
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("too many requests", Duration.ofSeconds(3), null);
    });
    for (int i = 0; i < 2 * ProcessingFixture.MAX_ATTEMPTS; i++) {
      assertThat(delayOf(fixture.process(sequenced("A", 1), state)))
          .isEqualTo(Duration.ofSeconds(3));
    }
    fixture.handlerSucceeds();

    assertThat(fixture.process(sequenced("A", 1), state)).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
  }

  private static Duration delayOf(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Outcome.TryAgain.class);
    return ((Outcome.TryAgain) outcome).delay();
  }

  @Test
  void rejectedMessageIsNotTriedAgain() {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("no such order");
    });

    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.DeadLettered(Fate.REJECTED, Reason.REJECTED, false));
    assertThat(fixture.runs()).isEqualTo(1);
  }

  @Test
  void undecodableMessageIsKeptWithItsBytes() {
    RawMessage broken = with(sequenced("A", 1), "sequence", "0");

    assertThat(fixture.process(broken))
        .isEqualTo(new Outcome.DeadLettered(Fate.REJECTED, Reason.REJECTED, false));
    assertThat(fixture.process(redelivered(broken, 2))).isInstanceOf(Outcome.Duplicate.class);

    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("sequence is \"0\"");
    byte[] kept =
        fixture
            .database()
            .jdbi()
            .withHandle(handle ->
                handle.createQuery("select body from held_message").mapTo(byte[].class).one());
    assertThat(kept).isEqualTo(broken.body());
  }

  @Test
  void twoCopiesAtTheSameMomentHaveOneEffect() throws Exception {
    CyclicBarrier barrier = new CyclicBarrier(2);
    // The common pool has only one thread on a two-core machine.
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      Future<Outcome> first = threads.submit(() -> race(barrier));
      Future<Outcome> second = threads.submit(() -> race(barrier));
      assertThat(List.of(first.get(30, TimeUnit.SECONDS), second.get(30, TimeUnit.SECONDS)))
          .hasAtLeastOneElementOfType(Outcome.Applied.class)
          .hasAtLeastOneElementOfType(Outcome.Duplicate.class);
    } finally {
      threads.shutdownNow();
    }
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  private Outcome race(CyclicBarrier barrier) throws Exception {
    barrier.await(10, TimeUnit.SECONDS);
    return fixture.processWithRetries(sequenced("A", 1));
  }

  @Test
  void messagesWithoutSequenceKeepTheirArrivalOrder() {
    assertThat(fixture.process(unsequenced("A", "x"))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.process(unsequenced("A", "y"))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.process(unsequenced("A", "x"))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("x", "y");
  }

  @Test
  void messageAfterTheEndIsRefusedAndTheGroupStaysEnded() {
    fixture.process(sequenced("A", 1));
    assertThat(fixture.process(last("A", 2))).isInstanceOf(Outcome.Applied.class);

    assertThat(fixture.process(sequenced("A", 3)))
        .isEqualTo(new Outcome.DeadLettered(Fate.REJECTED, Reason.ENDED, false));
    assertThat(fixture.process(last("A", 2))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.query("select state from message_group")).containsExactly("ended");
  }

  @Test
  void idsThatDifferByCaseOrTrailingSpaceAreDifferentGroups() {
    for (String group : List.of("ord-Ab1", "ord-aB1", "ord-Ab1 ", "caf\u00e9", "cafe\u0301")) {
      assertThat(fixture.process(sequenced(group, 1))).isInstanceOf(Outcome.Applied.class);
    }
    assertThat(fixture.query("select name from message_group")).hasSize(5);
    assertThat(fixture.query("select source from inbox")).hasSize(5);
  }
}
