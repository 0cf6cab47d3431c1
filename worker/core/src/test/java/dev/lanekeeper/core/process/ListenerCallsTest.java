package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.transaction.RecordingGuard;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A listener commits by itself, so only its claims and records keep it from a second call. */
class ListenerCallsTest implements ListenerHandler {
  private static final RawMessage FIRST = unsequenced("A", "1");
  private static final RawMessage SECOND = unsequenced("B", "2");

  /** After so many exchanges, the next one does not look for earlier claims. */
  private static final int LOOKUPS = 100;

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  private final List<String> called = new ArrayList<>();
  private Runnable duringCall = () -> {};
  private Optional<String> result = Optional.empty();

  @BeforeEach
  void listen() {
    fixture.useEffectHandler(this, OnUnknownEffect.AGAIN);
  }

  @Test
  void exchangeRecordsACallAndClaimsItsSuccessor() {
    List<ListenerCalls.Call> first = claim(List.of(), sequenced("A", 1));
    first.forEach(this::invoke);

    List<ListenerCalls.Call> second = claim(first, sequenced("A", 2));
    second.forEach(this::invoke);

    assertThat(claim(second)).isEmpty();
    assertThat(called).containsExactly("1", "2");
    assertThat(fixture.query("select event_id from inbox order by 1")).containsExactly("1", "2");
    assertThat(claim(List.of())).isEmpty();
  }

  @Test
  void exchangeThatMeetsAConflictRecordsNoCall() {
    ListenerCalls listener = calls();
    List<ListenerCalls.Call> returned = claim(List.of(), FIRST, SECOND);
    returned.forEach(this::invoke);
    fixture.useTransactionalHandler();
    fixture.process(unsequenced("B", "2", "other content"));

    assertThat(listener.exchange(returned, List.of())).isEmpty();

    assertThat(fixture.query("select event_id from inbox")).containsExactly("2");
  }

  @Test
  void recordedCallLeavesNoClaimAndNoDeferredRow() {
    List<ListenerCalls.Call> returned =
        calls().exchange(List.of(), DeferredRows.defer(fixture, FIRST)).orElseThrow().claimed();
    returned.forEach(this::invoke);

    claim(returned);

    assertThat(fixture.query("select state from effect")).containsExactly("done");
    assertThat(fixture.query("select event_id from deferred_message")).isEmpty();
  }

  /** A claim that nobody knows of would stop its group until it expires. */
  @Test
  void exchangeThatMeetsAnEarlierClaimCommitsNothing() {
    claim(List.of(), FIRST);
    List<ListenerCalls.Call> returned = claim(List.of(), unsequenced("C", "3"));
    returned.forEach(this::invoke);
    List<Envelope> both = Stream.of(FIRST, SECOND).map(TestDelivery.first()::envelope).toList();
    for (int i = 0; i < LOOKUPS; i++) {
      claim(List.of());
    }

    assertThat(calls().exchange(returned, both)).isEmpty();

    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(claim(List.of(), FIRST, SECOND))
        .map(call -> call.envelope().raw())
        .containsExactly(SECOND);
  }

  @Test
  void releasedCallIsMadeWithoutWaitingForItsClaim() {
    claim(List.of(), FIRST).forEach(calls()::release);

    assertThat(fixture.process(FIRST)).isInstanceOf(Outcome.Applied.class);

    assertThat(called).containsExactly("1");
  }

  /** Otherwise the worker would not notice that a failover has lost the commit. */
  @Test
  void guardLearnsOfARecordedCall() {
    RecordingGuard guard = new RecordingGuard();
    guard.installIn(fixture.database().jdbi());
    List<ListenerCalls.Call> returned = claim(List.of(), FIRST);
    returned.forEach(this::invoke);

    claim(returned);

    assertThat(guard.applied()).containsExactly("1");
  }

  /** A call without an outcome goes to the next exchange, which would record it as applied. */
  @Test
  void failedCallHasAnOutcome() {
    duringCall =
        () -> {
          throw new IllegalStateException("the listener has rolled back");
        };

    assertThat(calls().call(claim(List.of(), FIRST).get(0), HandlerSlot.NONE))
        .containsInstanceOf(Outcome.TryAgain.class);

    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(fixture.query("select cast(started as varchar) from attempt")).containsExactly("1");
  }

  @Test
  void callWithAResultIsRecordedAlone() {
    result = Optional.of("receipt");

    assertThat(calls().call(claim(List.of(), FIRST).get(0), HandlerSlot.NONE))
        .containsInstanceOf(Outcome.Applied.class);

    assertThat(fixture.process(FIRST)).isEqualTo(new Outcome.Duplicate(result));
    assertThat(called).containsExactly("1");
  }

  @Test
  void onlyNewMessagesThatAreNextAndNeedNothingButTheirCallAreClaimed() {
    fixture.process(unsequenced("known", "known"));
    fixture.execute("delete from effect");
    DeferredRows.add(fixture, unsequenced("behind", "deferred"));

    List<ListenerCalls.Call> claimed =
        claim(
            List.of(),
            FIRST,
            unsequenced("known", "known"),
            unsequenced("behind", "later"),
            sequenced("early", 2),
            unsequenced("B", "without effect"),
            unsequenced("C", "misrouted"),
            unsequenced("D", "broken"),
            with(unsequenced("E", "undecodable"), "sequence", "x"));

    assertThat(claimed).map(call -> call.envelope().raw()).containsExactly(FIRST);
  }

  @Test
  void messageWhoseOriginalShowsThatItIsMisroutedIsParked() {
    RawMessage misrouted = unsequenced("A", "misrouted by its original");

    assertThat(claim(List.of(), misrouted)).isEmpty();

    assertThat(fixture.process(misrouted)).isInstanceOf(Outcome.Parked.class);
    assertThat(called).isEmpty();
  }

  @Test
  void listenerThatReturnsAfterItsTimeoutIsNotCalledAgain() {
    duringCall =
        () -> {
          fixture.skip(Duration.ofDays(1));
          fixture.processing().watchdog().check(HandlerWatchdog.Limits.of(Duration.ofMinutes(1)));
          fixture.skip(Duration.ofDays(-1));
          duringCall = () -> {};
        };

    assertThat(fixture.processWithRetries(FIRST)).isInstanceOf(Outcome.Applied.class);

    assertThat(called).containsExactly("1");
  }

  @Test
  void claimIsRenewedForAsLongAsTheListenerRuns() {
    List<Outcome> elsewhere = new ArrayList<>();
    duringCall =
        () -> {
          duringCall = () -> {};
          fixture.execute("update effect set claimed_until = timestamp '2020-01-01 00:00:00'");
          fixture.processing().renewals().renew(fixture.database().jdbi());
          fixture.processing().renewals().renew(fixture.database().jdbi());
          elsewhere.add(fixture.process(FIRST));
        };

    fixture.process(FIRST);

    assertThat(elsewhere).singleElement().isInstanceOf(Outcome.TryAgain.class);
    assertThat(called).containsExactly("1");
  }

  @Test
  void failureThatCouldNotBeRecordedDoesNotBlockTheRetry() {
    duringCall =
        () -> {
          duringCall = () -> {};
          fixture.execute("alter table effect rename to away");
          throw new IllegalStateException("the listener has rolled back");
        };
    fixture.process(FIRST);
    fixture.execute("alter table away rename to effect");

    assertThat(fixture.process(FIRST)).isInstanceOf(Outcome.Applied.class);
  }

  /** A team switches from a listener to a handler, and both kinds of workers run for a while. */
  @Test
  void transactionalHandlerWaitsForTheClaimOnADeferredMessage() {
    claim(List.of(), FIRST);

    assertThat(deferAndHandle(FIRST)).isInstanceOf(Outcome.TryAgain.class);

    assertThat(fixture.runs()).isZero();
  }

  @Test
  void sharedTransactionWaitsForTheClaimOnADeferredMessage() {
    claim(List.of(), FIRST);

    assertThat(deferAndHandle(FIRST, SECOND)).isInstanceOf(Outcome.Split.class);

    assertThat(fixture.runs()).isZero();
  }

  @Test
  void sharedTransactionWaitsForTheClaimOnItsLastMessage() {
    claim(List.of(), SECOND);

    assertThat(deferAndHandle(FIRST, SECOND)).isInstanceOf(Outcome.Split.class);

    assertThat(fixture.runs()).isZero();
  }

  private Outcome deferAndHandle(RawMessage... messages) {
    List<Envelope> deferred = DeferredRows.defer(fixture, messages);
    fixture.useTransactionalHandler();
    return fixture.processing().processor().process(deferred, HandlerSlot.NONE);
  }

  private List<ListenerCalls.Call> claim(List<ListenerCalls.Call> returned, RawMessage... wanted) {
    List<Envelope> envelopes = Stream.of(wanted).map(TestDelivery.first()::envelope).toList();
    return calls().exchange(returned, envelopes).orElseThrow().claimed();
  }

  private void invoke(ListenerCalls.Call call) {
    assertThat(calls().call(call, HandlerSlot.NONE)).isEmpty();
  }

  private ListenerCalls calls() {
    return fixture.processing().listenerCalls().orElseThrow();
  }

  @Override
  public Optional<String> call(Message message, IdempotencyKey key) {
    called.add(message.dedupKey().id());
    duringCall.run();
    return result;
  }

  @Override
  public boolean hasEffect(Message message) {
    return !message.dedupKey().id().equals("without effect");
  }

  @Override
  public Optional<String> messageGroupOf(Message message) {
    return switch (message.dedupKey().id()) {
      case "misrouted" -> Optional.of("other");
      case "misrouted by its original" -> message.original().map(_ -> "other");
      case "broken" -> throw new IllegalStateException("unreadable");
      default -> Optional.of(message.messageGroup());
    };
  }
}
