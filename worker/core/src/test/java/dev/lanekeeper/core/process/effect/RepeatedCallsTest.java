package dev.lanekeeper.core.process.effect;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.internal.UnexpectedBodyException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ways in which a call to another service could be left out, or made a second time. */
class RepeatedCallsTest {
  private static final RawMessage MESSAGE = sequenced("A", 1);
  private static final Outcome UNKNOWN = new Outcome.Parked(Fate.HELD, Reason.UNKNOWN_EFFECT);

  @AutoClose private final EffectFixture effects = new EffectFixture(DatabaseProduct.H2);
  private final ProcessingFixture fixture = effects.processing();
  private final ScriptedEffectHandler caller = effects.caller();

  RepeatedCallsTest() throws SQLException {}

  @Test
  void messagesWithEffectsDoNotShareATransaction() {
    assertThat(fixture.applyTogether(List.of(MESSAGE, sequenced("B", 1)))).isFalse();

    assertThat(caller.calls).isEmpty();
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
  }

  @Test
  void earlyMessageIsHeldWithoutACall() {
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.EARLY));

    assertThat(caller.calls).isEmpty();
  }

  /** Such an error of our own tables would be an outage, and be retried without a limit. */
  @Test
  void missingTableOfTheCallUsesItsAttempts() {
    caller.mayCallAgain = true;
    caller.failure = Optional.of(new IllegalStateException(new SQLException("missing", "42P01")));

    assertThat(fixture.processWithRetries(MESSAGE)).isInstanceOf(Outcome.Parked.class);
  }

  @Test
  void claimIsRenewedWhileTheResultWaitsForAConnection() {
    caller.mayCallAgain = true;
    List<String> events = new ArrayList<>();
    caller.during = () -> events.add("call");
    HandlerSlot slot =
        new HandlerSlot() {
          @Override
          public void releaseConnection() {
            events.add("release");
          }

          @Override
          public void acquireConnection() {
            effects.expireClaims();
            fixture.processing().renewals().renew(fixture.database().jdbi());
            fixture.processing().renewals().renew(fixture.database().jdbi());
            fixture.process(MESSAGE); // Another worker has got the message meanwhile.
            events.add("acquire");
          }
        };

    fixture.processing().processor().process(List.of(TestDelivery.first().envelope(MESSAGE)), slot);

    assertThat(events).containsExactly("release", "call", "acquire");
  }

  @Test
  void callIsNotRepeatedIfItsLeaseEndsWhileItIsReconciled() {
    effects.crashDuringCall();
    effects.expireClaims();
    AtomicBoolean hasLease = new AtomicBoolean(true);
    caller.reconciliation = Reconciliation.didNotHappen();
    caller.duringReconcile = () -> hasLease.set(false);

    assertThat(fixture.process(MESSAGE, TestDelivery.withLease(hasLease::get)))
        .isEqualTo(new Outcome.Unprocessed());

    assertThat(caller.calls).hasSize(1);
  }

  @Test
  void unknownOutcomeThatCouldNotBeRecordedNeverCountsAsAFailure() {
    caller.during = () -> fixture.execute("alter table effect rename to away");
    caller.failure = Optional.of(new IllegalStateException("no answer"));
    fixture.process(MESSAGE);
    fixture.execute("alter table away rename to effect");
    caller.during = () -> {};
    effects.expireClaims();

    assertThat(fixture.processWithRetries(MESSAGE)).isEqualTo(UNKNOWN);

    assertThat(caller.calls).hasSize(1);
  }

  /** Version 0.8.0 recorded such a call as failed, as we do for one that may be repeated. */
  @ParameterizedTest
  @CsvSource({"true, false, 1", "true, true, 2", "false, false, 2"})
  void redriveRepeatsACallThatFailedOnItsBodyOnlyIfThatIsAllowed(
      boolean failedOnBody, boolean mayCallAgain, int calls) {
    caller.mayCallAgain = true;
    caller.failure =
        Optional.of(
            failedOnBody
                ? new UnexpectedBodyException("/total")
                : new RejectedMessageException("no"));
    fixture.process(MESSAGE);
    caller.failure = Optional.empty();
    caller.mayCallAgain = mayCallAgain;

    fixture.redrive("A");

    assertThat(caller.calls).hasSize(calls);
  }

  @Test
  void callIsNotRepeatableIfItsHandlerFailsToSaySo() {
    fixture.useEffectHandler(
        new EffectHandler() {
          @Override
          public Optional<String> call(Message message, IdempotencyKey key) {
            return Optional.of(message.json().text("/missing"));
          }

          @Override
          public boolean mayCallAgain(Message message) {
            return message.json().bool("/missing");
          }
        },
        OnUnknownEffect.AUTO);

    assertThat(fixture.process(MESSAGE)).isEqualTo(UNKNOWN);
  }
}
