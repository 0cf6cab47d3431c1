package dev.lanekeeper.core.process.effect;

import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.api.internal.UnexpectedBodyException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.UsualDatabases;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests effects whose outcome is unknown. */
@ParameterizedClass
@UsualDatabases
class UnknownEffectsTest {
  private static final Outcome.Parked UNKNOWN =
      new Outcome.Parked(Fate.HELD, Reason.UNKNOWN_EFFECT);

  private final EffectFixture effects;
  private final ProcessingFixture fixture;
  private final ScriptedEffectHandler caller;

  UnknownEffectsTest(DatabaseProduct product) throws SQLException {
    effects = new EffectFixture(product);
    fixture = effects.processing();
    caller = effects.caller();
  }

  @AfterEach
  void close() throws SQLException {
    effects.close();
  }

  /** A crashed worker's claim blocks other workers until it expires, but no longer. */
  @Test
  void claimOfACrashedWorkerIsTakenOverAfterItExpires() {
    effects.crashDuringCall();
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(caller.calls).hasSize(1);

    effects.expireClaims();
    caller.mayCallAgain = true;
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(2);
    assertThat(caller.calls.get(0)).isEqualTo(caller.calls.get(1));
    assertThat(effects.states()).containsExactly("done 3");
  }

  @Test
  void handlerWhoseLongestCallIsNegativeIsNotCalled() {
    caller.longestCall = Duration.ofSeconds(-5);
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(caller.calls).isEmpty();
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("longestCall is negative: PT-5S");
  }

  @Test
  void interruptDuringTheCallCostsNoAttempt() {
    caller.isInterrupted = true;
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(effects.states()).containsExactly("unknown 2");
  }

  @Test
  void unknownEffectParksTheGroupIfItCannotBeReconciled() {
    effects.crashDuringCall();
    effects.expireClaims();
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(UNKNOWN);
    assertThat(caller.calls).hasSize(1);
    assertThat(fixture.query("select reason from message_group")).containsExactly("unknown effect");
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("it is unknown whether the effect")
        .contains(caller.calls.get(0));
    assertThat(effects.states()).containsExactly("unknown 2");
  }

  @ParameterizedTest
  @CsvSource({"PARK, true", "RECONCILE, true", "AUTO, false"})
  void wrongPointerInACallThatMayNotBeRepeatedLeavesTheEffectUnknown(
      OnUnknownEffect policy, boolean mayCallAgain) {
    effects.policy(policy);
    caller.mayCallAgain = mayCallAgain;
    caller.failure = Optional.of(new UnexpectedBodyException("/total is missing"));

    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(UNKNOWN);

    assertThat(effects.states()).containsExactly("unknown 2");
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("it is unknown whether the effect", "/total is missing");
    assertThat(fixture.redrive("A")).containsExactly(UNKNOWN);
    assertThat(caller.calls).hasSize(1);
  }

  @Test
  void handlersOwnRejectionMeansNoEffectWhateverItsCause() {
    effects.policy(OnUnknownEffect.PARK);
    caller.failure =
        Optional.of(
            new RejectedMessageException(
                "not charged", new UnexpectedBodyException("/total is missing")));

    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.REJECTED));

    assertThat(effects.states()).containsExactly("failed 1");
    caller.failure = Optional.empty();
    assertThat(fixture.redrive("A")).first().isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void policyParkDoesNotReconcile() {
    effects.policy(OnUnknownEffect.PARK);
    caller.mayCallAgain = true;
    caller.reconciliation = Reconciliation.didNotHappen();
    effects.crashDuringCall();
    effects.expireClaims();
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(UNKNOWN);
    assertThat(caller.reconcileCalls).isZero();
  }

  @Test
  void policyAgainCallsAgainWithTheSameKey() {
    effects.policy(OnUnknownEffect.AGAIN);
    effects.crashDuringCall();
    effects.expireClaims();
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(2).containsOnly(caller.calls.get(0));
  }

  @Test
  void effectReconciledAsHappenedIsNotRepeated() {
    effects.policy(OnUnknownEffect.RECONCILE);
    caller.mayCallAgain = true;
    caller.reconciliation = Reconciliation.happened(Optional.of("found"));
    effects.crashDuringCall();
    effects.expireClaims();
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(1);
    assertThat(caller.reconcileCalls).isEqualTo(1);
    assertThat(effects.states()).containsExactly("done 2");
    assertThat(fixture.query("select result from inbox")).containsExactly("settled: found");
  }

  @Test
  void effectReconciledAsNotHappenedIsRepeated() {
    caller.reconciliation = Reconciliation.didNotHappen();
    effects.crashDuringCall();
    effects.expireClaims();
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(2);
  }

  @Test
  void callThatLostItsClaimSettlesNothing() {
    caller.during =
        () -> {
          effects.expireClaims();
          assertThat(fixture.process(redelivered(sequenced("A", 1), 2))).isEqualTo(UNKNOWN);
        };
    Outcome outcome = fixture.process(sequenced("A", 1));
    assertThat(outcome).isInstanceOf(Outcome.Settled.class).isNotInstanceOf(Outcome.Applied.class);
    assertThat(effects.states()).containsExactly("unknown 2");
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(fixture.query("select name from message_group where state = 'parked'"))
        .containsExactly("A");
  }

  /** A second worker makes the call and applies the message before the first call returns. */
  @Test
  void callThatReturnsAfterATakeoverReportsItsLostClaim() {
    effects.policy(OnUnknownEffect.AGAIN);
    caller.during =
        () -> {
          caller.during = () -> {};
          effects.expireClaims();
          assertThat(fixture.process(redelivered(sequenced("A", 1), 2)))
              .isInstanceOf(Outcome.Applied.class);
        };
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(caller.calls).hasSize(2).containsOnly(caller.calls.get(0));
    assertThat(effects.states()).containsExactly("done 3");
    assertThat(fixture.effectOutcomes())
        .containsExactly(
            EffectOutcome.TAKEN_OVER,
            EffectOutcome.CALLED_AGAIN,
            EffectOutcome.HAPPENED,
            EffectOutcome.HAPPENED,
            EffectOutcome.CLAIM_LOST);
  }

  @Test
  void callThatFailsAfterATakeoverReportsItsLostClaim() {
    effects.policy(OnUnknownEffect.AGAIN);
    caller.during =
        () -> {
          caller.during = () -> {};
          effects.expireClaims();
          fixture.process(redelivered(sequenced("A", 1), 2));
          caller.failure = Optional.of(new IllegalStateException("no answer"));
        };
    fixture.process(sequenced("A", 1));
    assertThat(effects.states()).containsExactly("done 3");
    assertThat(fixture.effectOutcomes()).endsWith(EffectOutcome.UNKNOWN, EffectOutcome.CLAIM_LOST);
  }

  @Test
  void callWhoseEffectWasMarkedUnknownMeanwhileIsNotRecorded() {
    caller.during =
        () -> {
          caller.during = () -> {};
          effects.expireClaims();
          fixture
              .database()
              .jdbi()
              .useHandle(
                  handle -> handle.execute("update effect set epoch = 2, state = 'unknown'"));
        };
    TestDelivery run = TestDelivery.first();
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(fixture.effectOutcomes())
        .containsExactly(EffectOutcome.HAPPENED, EffectOutcome.CLAIM_LOST);
    assertThat(fixture.process(sequenced("A", 1), run)).isEqualTo(UNKNOWN);
    assertThat(caller.calls).hasSize(1);
  }

  @Test
  void callKnownToHaveNoEffectIsRetriedRegardlessOfThePolicy() {
    effects.policy(OnUnknownEffect.PARK);
    caller.failure = Optional.of(new EnvironmentException("busy", Duration.ZERO, null));
    TestDelivery run = TestDelivery.first();
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.TryAgain.class);
    assertThat(effects.states()).containsExactly("failed 1");
    caller.failure = Optional.empty();
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(2).containsOnly(caller.calls.get(0));
    assertThat(fixture.effectOutcomes())
        .containsExactly(EffectOutcome.DID_NOT_HAPPEN, EffectOutcome.HAPPENED);
  }

  @Test
  void unknownOutcomeExceptionLeavesTheEffectUnknown() {
    caller.failure = Optional.of(new UnknownOutcomeException("lost", Duration.ZERO, null));
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(effects.states()).containsExactly("unknown 2");
  }

  /** The handler may hit a missing class after it has sent the request. */
  @Test
  void handlerErrorDuringTheCallLeavesTheEffectUnknown() {
    caller.during =
        () -> {
          throw new NoClassDefFoundError("gone");
        };
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(effects.states()).containsExactly("unknown 2");
  }

  @Test
  void environmentFailureWithAnUnknownOutcomeCostsNoAttempt() {
    caller.failure =
        Optional.of(
            new EnvironmentException(
                "unwell", Duration.ZERO, new UnknownOutcomeException("lost", null, null)));
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(effects.states()).containsExactly("unknown 2");
  }

  @Test
  void callThatFailsInAnyOtherWayIsUnknown() {
    caller.failure = Optional.of(new IllegalStateException("no answer"));
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(UNKNOWN);
    assertThat(caller.calls).hasSize(1);
    assertThat(fixture.effectOutcomes()).containsExactly(EffectOutcome.UNKNOWN);
  }

  /** The first call may have taken effect even if its retry is rejected or cannot connect. */
  @Test
  void refusedRetryLeavesTheEffectUnknown() {
    caller.mayCallAgain = true;
    caller.failure = Optional.of(new IllegalStateException("no answer"));
    TestDelivery run = TestDelivery.first();
    fixture.process(sequenced("A", 1), run);
    assertThat(effects.states()).containsExactly("unknown 2");
    caller.failure = Optional.of(new EnvironmentException("refused", Duration.ZERO, null));
    fixture.process(sequenced("A", 1), run);
    assertThat(effects.states()).containsExactly("unknown 4");
    caller.failure = Optional.of(new RejectedMessageException("409"));
    assertThat(fixture.process(sequenced("A", 1), run)).isEqualTo(UNKNOWN);
    assertThat(effects.states()).containsExactly("unknown 6");
    assertThat(caller.calls).hasSize(3);
    assertThat(fixture.effectOutcomes()).doesNotContain(EffectOutcome.DID_NOT_HAPPEN);
  }

  @Test
  void rejectedRetryOfAnEffectThatDidNotHappenMarksItFailed() {
    caller.reconciliation = Reconciliation.didNotHappen();
    effects.crashDuringCall();
    effects.expireClaims();
    caller.failure = Optional.of(new RejectedMessageException("409"));
    fixture.processWithRetries(sequenced("A", 1));
    assertThat(effects.states()).containsExactly("failed 3");
  }

  @Test
  void unknownEffectAfterTheLastAttemptIsTheParkingReason() {
    caller.mayCallAgain = true;
    caller.failure = Optional.of(new IllegalStateException("no answer"));
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(UNKNOWN);
    assertThat(caller.calls).hasSize(ProcessingFixture.MAX_ATTEMPTS);
    assertThat(fixture.redrive("A")).containsExactly(UNKNOWN);
    assertThat(fixture.query("select why from held_message")).containsExactly("unknown effect");
  }

  @Test
  void unknownEffectAfterTheLastAttemptOfAHeldMessageIsTheParkingReason() {
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    caller.mayCallAgain = true;
    caller.failure = Optional.of(new IllegalStateException("no answer"));
    assertThat(fixture.drain("A")).containsExactly(UNKNOWN);
  }

  @Test
  void crashInTheLastAttemptLeavesTheEffectUnknown() {
    caller.during = ScriptedEffectHandler::die;
    assertThatThrownBy(() -> fixture.process(sequenced("A", 1), TestDelivery.repeated()))
        .isInstanceOf(ScriptedEffectHandler.Killed.class);
    effects.restartAndUpdate("attempt set started = " + ProcessingFixture.MAX_ATTEMPTS);
    effects.expireClaims();
    assertThat(fixture.process(redelivered(sequenced("A", 1), 2), TestDelivery.repeated()))
        .isEqualTo(UNKNOWN);
  }
}
