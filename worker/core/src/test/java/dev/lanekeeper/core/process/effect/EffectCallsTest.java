package dev.lanekeeper.core.process.effect;

import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.UsualDatabases;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests the three steps of an effect: claiming it, making the call, and settling the message. */
@ParameterizedClass
@UsualDatabases
class EffectCallsTest {

  private final EffectFixture effects;
  private final ProcessingFixture fixture;
  private final ScriptedEffectHandler caller;

  EffectCallsTest(DatabaseProduct product) throws SQLException {
    effects = new EffectFixture(product);
    fixture = effects.processing();
    caller = effects.caller();
  }

  @AfterEach
  void close() throws SQLException {
    effects.close();
  }

  @Test
  void callIsMadeOutsideATransactionAfterTheClaimCommits() {
    caller.during =
        () -> {
          assertThat(fixture.database().dataSource().getHikariPoolMXBean().getActiveConnections())
              .isZero();
          assertThat(effects.states()).containsExactly("in_progress 1");
          assertThat(fixture.query("select event_id from inbox")).isEmpty();
        };
    assertThat(fixture.process(sequenced("A", 1))).isEqualTo(new Outcome.Applied(false));
    assertThat(caller.calls).hasSize(1);
    assertThat(effects.states()).containsExactly("done 1");
    assertThat(fixture.query("select result from inbox")).containsExactly("settled: called 1");
    assertThat(fixture.effectOutcomes()).containsExactly(EffectOutcome.HAPPENED);
  }

  @Test
  void newEffectIsClaimedWithTwoStatementsAndRecordedWithOne() {
    List<String> verbs = new ArrayList<>();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            String sql = String.valueOf(context.getRawSql());
            if (sql.matches("(?s).*\\b(from|into|update) effect\\b.*")) {
              verbs.add(sql.substring(0, sql.indexOf(' ')));
            }
          }
        });

    fixture.process(sequenced("A", 1));

    assertThat(verbs).containsExactly("insert", "update", "update");
  }

  @Test
  void redeliveryReturnsTheStoredResultWithoutACall() {
    fixture.process(sequenced("A", 1));
    assertThat(fixture.processWithRetries(redelivered(sequenced("A", 1), 2)))
        .isEqualTo(new Outcome.Duplicate(Optional.of("settled: called 1")));
    assertThat(caller.calls).hasSize(1);
  }

  /** The second delivery finds an active claim, so it makes no call and uses no attempt. */
  @Test
  void activeClaimPreventsASecondCall() {
    caller.during =
        () -> {
          caller.during = () -> {};
          Outcome meanwhile =
              fixture.process(redelivered(sequenced("A", 1), 2), TestDelivery.repeated());
          assertThat(meanwhile).isInstanceOf(Outcome.TryAgain.class);
          assertThat(((Outcome.TryAgain) meanwhile).cause())
              .hasMessageStartingWith("its effect is claimed by another process");
        };
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(1);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select 'left' from attempt")).isEmpty();
  }

  /** This holds even if the recorded attempt is old and was the last one allowed. */
  @Test
  void longCallWithAnActiveClaimIsNotTreatedAsACrash() {
    List<Outcome> meanwhile = new ArrayList<>();
    caller.during =
        () -> {
          caller.during = () -> {};
          effects.restartAndUpdate("attempt set started = " + ProcessingFixture.MAX_ATTEMPTS);
          meanwhile.add(
              fixture.process(redelivered(sequenced("A", 1), 2), TestDelivery.repeated()));
        };
    assertThat(fixture.process(redelivered(sequenced("A", 1), 2), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(meanwhile).hasOnlyElementsOfType(Outcome.TryAgain.class);
    assertThat(caller.calls).hasSize(1);
    assertThat(fixture.query("select 'left' from attempt")).isEmpty();
  }

  @Test
  void claimOutlivesTheLongestCall() {
    caller.longestCall = Duration.ofMinutes(1);
    caller.during =
        () ->
            assertThat(
                    fixture.query(
                        "select event_id from effect"
                            + " where claimed_until >= changed_at + interval '64' second"))
                .hasSize(1);
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void failureAfterTheCallDoesNotRepeatIt() {
    caller.settleFailures = 2;
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(1);
    assertThat(effects.states()).containsExactly("done 1");
  }

  @Test
  void messageReleasedAfterItsCallIsSettledWithoutASecondCall() {
    caller.settleFailures = 1;
    TestDelivery run = TestDelivery.first();
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.TryAgain.class);
    fixture.processing().pendingWrites().flush();

    assertThat(fixture.effectOutcomes()).doesNotContain(EffectOutcome.CLAIM_LOST);
    assertThat(effects.states()).containsExactly("done 1");
    fixture.simulateCrash();
    assertThat(fixture.processWithRetries(redelivered(sequenced("A", 1), 2)))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(1);
  }

  /** The transaction that would record the next attempt holds the message instead. */
  @Test
  void effectOfAMessageThatIsHeldBeforeItsNextAttemptIsRecorded() {
    caller.settleFailures = 1;
    TestDelivery run = TestDelivery.first();
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.TryAgain.class);
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("update message_group set state = 'paused'"));
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.Settled.class);
    assertThat(fixture.query("select status from held_message")).containsExactly("held");
    assertThat(effects.states()).containsExactly("done 1");
  }

  @Test
  void effectOfAMessageThatIsGivenUpBeforeItsNextAttemptIsRecorded() {
    caller.settleFailures = 1;
    TestDelivery run = TestDelivery.first();
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.TryAgain.class);
    effects.restartAndUpdate("attempt set started = " + ProcessingFixture.MAX_ATTEMPTS);
    effects.expireClaims();
    assertThat(fixture.process(sequenced("A", 1), run))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(effects.states()).containsExactly("done 1");
  }

  @Test
  void misroutedMessageCausesNoCall() {
    caller.owner = Optional.of("another");
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.MISROUTED));
    assertThat(caller.calls).isEmpty();
    assertThat(effects.states()).isEmpty();
  }

  @Test
  void messageWithoutALeaseCausesNoCall() {
    assertThat(fixture.process(sequenced("A", 1), TestDelivery.withLease(() -> false)))
        .isInstanceOf(Outcome.Unprocessed.class);
    assertThat(caller.calls).isEmpty();
  }

  @Test
  void messageIsAppliedIfItsLeaseExpiresDuringTheCall() {
    boolean[] hasLease = {true};
    caller.during = () -> hasLease[0] = false;
    assertThat(fixture.process(sequenced("A", 1), TestDelivery.withLease(() -> hasLease[0])))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(1);
  }

  @Test
  void resultThatCannotBeStoredDoesNotUndoTheEffect() {
    caller.result = "a\0b";
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select result from effect").get(0)).contains("NUL character");
  }

  /** A class missing from the handler's jar must not stop the worker, even before the call. */
  @Test
  void handlerErrorBeforeTheCallFailsTheAttempt() {
    caller.brokenClass = true;
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("NoClassDefFoundError: gone");
    assertThat(fixture.redrive("A"))
        .containsExactly(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(caller.calls).isEmpty();
  }
}
