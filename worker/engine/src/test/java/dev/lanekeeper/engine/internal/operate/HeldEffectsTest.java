package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Redrives;
import dev.lanekeeper.core.process.effect.EffectFixture;
import dev.lanekeeper.core.process.effect.ScriptedEffectHandler;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.UsualDatabases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Effects of held messages and of dead letters. */
@ParameterizedClass
@UsualDatabases
class HeldEffectsTest {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");
  private static final Outcome.Parked UNKNOWN =
      new Outcome.Parked(Fate.HELD, Reason.UNKNOWN_EFFECT);

  private final EffectFixture effects;
  private final ProcessingFixture fixture;
  private final ScriptedEffectHandler caller;

  HeldEffectsTest(DatabaseProduct product) throws SQLException {
    effects = new EffectFixture(product);
    fixture = effects.processing();
    caller = effects.caller();
  }

  @AfterEach
  void close() throws SQLException {
    effects.close();
  }

  @Test
  void activeClaimOfAHeldMessageIsNotTreatedAsACrash() {
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    List<Outcome> meanwhile = new ArrayList<>();
    caller.during =
        () -> {
          caller.during = () -> {};
          effects.restartAndUpdate("held_message set attempts = " + ProcessingFixture.MAX_ATTEMPTS);
          meanwhile.add(fixture.drainNext(key("A"), TestDelivery.repeated()));
          effects.restartAndUpdate("held_message set attempts = 1");
        };
    fixture.drainNext(key("A"), TestDelivery.repeated());
    assertThat(meanwhile).hasOnlyElementsOfType(Outcome.TryAgain.class);
    assertThat(caller.calls).hasSize(2);
    assertThat(fixture.query("select reason from message_group where state = 'parked'")).isEmpty();
  }

  @Test
  void messageParkedAfterItsCallIsRedrivenWithoutASecondCall() {
    caller.settleFailures = ProcessingFixture.MAX_ATTEMPTS;
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(effects.states()).containsExactly("done 1");
    assertThat(fixture.redrive("A")).containsExactly(new Outcome.Applied(false));
    assertThat(caller.calls).hasSize(1);
    assertThat(fixture.query("select result from inbox")).containsExactly("settled: called 1");
  }

  @Test
  void heldMessageParkedAfterItsCallIsRedrivenWithoutASecondCall() {
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    caller.settleFailures = ProcessingFixture.MAX_ATTEMPTS;
    assertThat(fixture.drain("A")).containsExactly(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(effects.states()).containsExactly("done 1", "done 1");
    assertThat(fixture.redrive("A")).containsExactly(new Outcome.Applied(false));
    assertThat(caller.calls).hasSize(2);
  }

  @Test
  void drainReleasedAfterItsCallRecordsTheEffect() {
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    caller.settleFailures = 1;
    TestDelivery run = TestDelivery.repeated();
    assertThat(fixture.drainNext(key("A"), run)).isInstanceOf(Outcome.TryAgain.class);
    fixture.processing().pendingWrites().flush();
    assertThat(effects.states()).containsExactly("done 1", "done 1");
    fixture.simulateCrash();
    assertThat(fixture.drain("A")).hasSize(1).hasOnlyElementsOfType(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(2);
  }

  @Test
  void redriveThatFailsAfterItsCallRecordsTheEffect() {
    caller.failure = Optional.of(new RejectedMessageException("no"));
    fixture.process(sequenced("A", 1));
    caller.failure = Optional.empty();
    caller.during = () -> fixture.setSqlLogger(failingOnce("insert into inbox"));

    assertThat(fixture.redrive("A")).singleElement().isInstanceOf(Outcome.TryAgain.class);
    fixture.simulateCrash();

    assertThat(fixture.redrive("A")).singleElement().isInstanceOf(Outcome.Applied.class);
    assertThat(caller.calls).as("the rejected call, and the one of the first redrive").hasSize(2);
  }

  private static SqlLogger failingOnce(String statement) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    return new SqlLogger() {
      @Override
      public void logBeforeExecution(StatementContext context) {
        if (context.getRawSql().contains(statement) && !hasFailed.getAndSet(true)) {
          throw new EnvironmentException("the database is busy");
        }
      }
    };
  }

  @Test
  void messagePausedDuringItsCallIsSettledLaterWithoutASecondCall() {
    GroupOperations operations = new GroupOperations(fixture.database().jdbi());
    fixture.process(sequenced("A", 1));
    caller.during = () -> operations.execute(key("A"), StateAction.PAUSE, OPERATOR);
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    caller.during = () -> {};
    operations.execute(key("A"), StateAction.RESUME, OPERATOR);
    assertThat(fixture.drain("A")).hasSize(1);
    assertThat(caller.calls).hasSize(2);
    assertThat(effects.states()).containsExactly("done 1", "done 1");
  }

  @Test
  void heldMessageHasItsEffectOnceWhenItsTurnComes() {
    fixture.process(sequenced("A", 3));
    fixture.process(sequenced("A", 2));
    assertThat(caller.calls).isEmpty();
    fixture.process(sequenced("A", 1));
    caller.settleFailures = 1;
    assertThat(fixture.drain("A")).hasSize(2).hasOnlyElementsOfType(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(3).doesNotHaveDuplicates();
    assertThat(fixture.query("select result from inbox order by sequence"))
        .containsExactly("settled: called 1", "settled: called 2", "settled: called 3");
  }

  @Test
  void crashDuringTheCallOfAHeldMessageParksItsGroup() {
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    caller.during = ScriptedEffectHandler::die;
    assertThatThrownBy(() -> fixture.drain("A")).isInstanceOf(ScriptedEffectHandler.Killed.class);
    fixture.simulateCrash();
    effects.expireClaims();
    caller.during = () -> {};
    assertThat(fixture.drain("A")).containsExactly(UNKNOWN);
    assertThat(caller.calls).hasSize(2);
  }

  @Test
  void redriveMakesTheEffectOnce() {
    caller.failure = Optional.of(new RejectedMessageException("no"));
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.REJECTED));
    assertThat(effects.states()).containsExactly("failed 1");
    caller.failure = Optional.empty();
    caller.settleFailures = 1;
    assertThat(fixture.redrive("A"))
        .containsExactly(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(effects.states()).containsExactly("done 2");
    assertThat(fixture.redrive("A")).containsExactly(new Outcome.Applied(false));
    assertThat(caller.calls).hasSize(2);
  }

  @Test
  void drainRecordsTheEffectIfTheGroupIsPausedDuringTheCall() {
    GroupOperations operations = new GroupOperations(fixture.database().jdbi());
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    caller.during = () -> operations.execute(key("A"), StateAction.PAUSE, OPERATOR);
    assertThat(fixture.drainNext(key("A"), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Unprocessed.class);
    assertThat(effects.states()).containsExactly("done 1", "done 1");
    caller.during = () -> {};
    fixture.simulateCrash();
    operations.execute(key("A"), StateAction.RESUME, OPERATOR);
    assertThat(fixture.drain("A")).hasSize(1).hasOnlyElementsOfType(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(2);
  }

  /** This holds even if the first call takes so long that its recorded attempt looks stale. */
  @Test
  void secondRedriveDoesNotRepeatARunningCall() {
    parkWithoutAnEffect();
    List<Outcome> meanwhile = new ArrayList<>();
    Redrives first = fixture.processing().redrives();
    caller.during =
        () -> {
          caller.during = () -> {};
          fixture.simulateCrash();
          meanwhile.addAll(fixture.redrive("A"));
        };
    assertThat(first.redriveNext(key("A"), "test", HandlerSlot.NONE))
        .isEqualTo(new Outcome.Applied(false));
    assertThat(meanwhile).hasSize(1).hasOnlyElementsOfType(Outcome.TryAgain.class);
    assertThat(caller.calls).hasSize(2);
    assertThat(effects.states()).containsExactly("done 2");
  }

  @Test
  void redriveRecordsTheEffectIfTheMessageIsSkippedDuringTheCall() {
    parkWithoutAnEffect();
    caller.during =
        () ->
            fixture
                .database()
                .jdbi()
                .useHandle(handle -> handle.execute("update held_message set status = 'dead'"));
    assertThat(fixture.redrive("A")).isEmpty();
    assertThat(effects.states()).containsExactly("done 2");
  }

  @Test
  void deadLetterIsReplayedWithItsEffectOnce() throws Exception {
    HeldRow letter = deadLetter();
    caller.settleFailures = 1;
    assertThatThrownBy(() -> replay(letter)).hasMessage("cannot settle");
    assertThat(effects.states()).containsExactly("done 2");
    assertThat(replay(letter)).isTrue();
    assertThat(caller.calls).hasSize(2);
    assertThat(fixture.query("select result from inbox")).containsExactly("settled: called 1");
  }

  @Test
  void replayRecordsTheEffectIfTheDeadLetterIsDeletedDuringTheCall() throws Exception {
    HeldRow letter = deadLetter();
    caller.during =
        () ->
            fixture
                .database()
                .jdbi()
                .useHandle(handle -> handle.execute("delete from held_message"));
    assertThat(replay(letter)).isFalse();
    assertThat(effects.states()).containsExactly("done 2");
  }

  private boolean replay(HeldRow letter) throws Exception {
    return fixture.processing().redrives().replay(key("A"), letter, HandlerSlot.NONE, _ -> {});
  }

  private HeldRow deadLetter() {
    parkWithoutAnEffect();
    new GroupOperations(fixture.database().jdbi())
        .execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    return new DeadLetters(fixture.database().jdbi())
        .find(ProcessingFixture.CONSUMER_GROUP, "test", "A/1")
        .orElseThrow()
        .row();
  }

  private void parkWithoutAnEffect() {
    caller.failure = Optional.of(new RejectedMessageException("no"));
    fixture.processWithRetries(sequenced("A", 1));
    caller.failure = Optional.empty();
  }
}
