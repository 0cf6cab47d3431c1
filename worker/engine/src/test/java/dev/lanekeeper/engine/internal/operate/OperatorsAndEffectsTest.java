package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.effect.EffectFixture;
import dev.lanekeeper.core.process.effect.ScriptedEffectHandler;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests operator actions on a head message that has an external effect. */
@ParameterizedClass
@EachDatabase
class OperatorsAndEffectsTest {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");

  private final EffectFixture effects;
  private final ProcessingFixture fixture;
  private final ScriptedEffectHandler caller;
  private final GroupOperations operations;

  OperatorsAndEffectsTest(DatabaseProduct product) throws SQLException {
    effects = new EffectFixture(product);
    fixture = effects.processing();
    caller = effects.caller();
    operations = new GroupOperations(fixture.database().jdbi());
  }

  @AfterEach
  void close() throws SQLException {
    effects.close();
  }

  @Test
  void headIsNeitherSkippedNorReplacedWhileItsCallRuns() {
    fixture.process(sequenced("A", 2));
    caller.failure = Optional.of(new RejectedMessageException("no"));
    fixture.processWithRetries(sequenced("A", 1));
    caller.failure = Optional.empty();
    caller.during =
        () -> {
          caller.during = () -> {};
          assertThatThrownBy(() ->
                  operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR))
              .isInstanceOf(NotPossibleException.class)
              .hasMessageContaining("may be calling; wait until then");
          assertThatThrownBy(this::replaceHead)
              .isInstanceOf(NotPossibleException.class)
              .hasMessageContaining("may be calling; wait until then");
        };
    assertThat(fixture.redrive("A")).hasSize(2).hasOnlyElementsOfType(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(3);
  }

  /** The replacement would be applied without a call of its own. */
  @Test
  void headWhoseEffectHappenedCanBeSkippedButNotReplaced() {
    caller.settleFailures = ProcessingFixture.MAX_ATTEMPTS;
    fixture.processWithRetries(sequenced("A", 1));
    assertThatThrownBy(this::replaceHead)
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("has happened")
        .hasMessageContaining("new message: redrive");
    assertThat(operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR))
        .contains("is a dead letter now");
  }

  /** The replacement's call would use the idempotency key of the original. */
  @Test
  void headWithAnUnknownEffectCanBeReplacedOnlyAfterItIsResolved() {
    caller.failure = Optional.of(new IllegalStateException("no answer"));
    fixture.processWithRetries(sequenced("A", 1));
    assertThatThrownBy(this::replaceHead)
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("resolve effect")
        .hasMessageContaining(caller.calls.get(0));
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("update effect set state = 'failed'"));
    replaceHead();
    caller.failure = Optional.empty();
    assertThat(fixture.redrive("A")).containsExactly(new Outcome.Applied(false));
  }

  @Test
  void pauseDuringReconciliationPostponesTheCall() {
    caller.reconciliation = Reconciliation.didNotHappen();
    fixture.process(sequenced("B", 1));
    effects.crashDuringCall();
    effects.expireClaims();
    caller.duringReconcile = () -> operations.execute(key("A"), StateAction.PAUSE, OPERATOR);
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Held(Reason.BEHIND));
    assertThat(caller.calls).hasSize(2);

    caller.duringReconcile = () -> {};
    operations.execute(key("A"), StateAction.RESUME, OPERATOR);
    assertThat(fixture.drain("A")).hasSize(1).hasOnlyElementsOfType(Outcome.Applied.class);
    assertThat(caller.calls).hasSize(3);
  }

  @Test
  void pauseDuringReconciliationOfAHeldMessagePreventsTheCall() {
    caller.reconciliation = Reconciliation.didNotHappen();
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1));
    caller.during = ScriptedEffectHandler::die;
    assertThatThrownBy(() -> fixture.drain("A")).isInstanceOf(ScriptedEffectHandler.Killed.class);
    caller.during = () -> {};
    fixture.simulateCrash();
    effects.expireClaims();
    caller.duringReconcile = () -> operations.execute(key("A"), StateAction.PAUSE, OPERATOR);
    assertThat(fixture.drain("A")).isEmpty();
    assertThat(caller.calls).hasSize(2);
  }

  @Test
  void leaseExpiryDuringReconciliationPreventsTheCall() {
    caller.reconciliation = Reconciliation.didNotHappen();
    effects.crashDuringCall();
    effects.expireClaims();
    boolean[] hasLease = {true};
    caller.duringReconcile = () -> hasLease[0] = false;
    assertThat(fixture.process(sequenced("A", 1), TestDelivery.withLease(() -> hasLease[0])))
        .isInstanceOf(Outcome.Unprocessed.class);
    assertThat(caller.calls).hasSize(1);
  }

  private void replaceHead() {
    operations.execute(
        key("A"),
        new ReplaceHeadAction(ExpectedHead.ANY, new Payload("{}".getBytes(UTF_8))),
        OPERATOR);
  }
}
