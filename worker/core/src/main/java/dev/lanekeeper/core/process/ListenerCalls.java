package dev.lanekeeper.core.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.effect.CallClaims;
import dev.lanekeeper.core.store.queue.CommitGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fast path of a {@link ListenerHandler}: one transaction, the <em>exchange</em>, records the
 * returned calls of many groups, and claims their next ones (ops/adr/0018). It takes only messages
 * that are new and next in an open group. The {@link Processor} handles all others, and every
 * failure. Thread-safe.
 */
public final class ListenerCalls {
  private static final Logger log = LoggerFactory.getLogger(ListenerCalls.class);

  /** An older claim is given back, because it could be too late for its call. */
  private static final Duration MAX_CLAIM_AGE = EffectCalls.MARGIN.minusSeconds(1);

  /** After the start, and after each earlier claim, so many exchanges look for further ones. */
  private static final int LOOKUPS = 100;

  private final AtomicInteger lookupsLeft = new AtomicInteger(LOOKUPS);
  private final ProcessingScope scope;
  private final Processor processor;
  private final CallClaims claims;

  /** A call that this process has claimed. One thread at a time uses it. */
  public final class Call {
    private final Attempt attempt;
    private final long claimedAt = scope.nanoTime().getAsLong();

    private Call(Attempt attempt) {
      this.attempt = attempt;
    }

    public Envelope envelope() {
      return attempt.envelope();
    }

    /**
     * Returns whether the call must be {@linkplain ListenerCalls#release released} instead of
     * started.
     */
    public boolean isStale() {
      return scope.nanoTime().getAsLong() - claimedAt > MAX_CLAIM_AGE.toNanos();
    }
  }

  /**
   * A committed exchange.
   *
   * @param recorded the outcome of the returned calls; see {@link Outcome#of}
   */
  public record Exchange(Outcome recorded, List<Call> claimed) {}

  ListenerCalls(ProcessingScope scope, Processor processor, CallClaims claims) {
    this.scope = scope;
    this.processor = processor;
    this.claims = claims;
  }

  /**
   * Records calls, and then claims those of the wanted messages that are next. Each list has at
   * most one message of a group.
   *
   * @return empty if nothing is claimed, and each call must be {@linkplain #recordAlone recorded
   *     alone}
   */
  public Optional<Exchange> exchange(List<Call> returned, List<Envelope> wanted) {
    List<Attempt> finished = Attempt.inLockOrder(returned.stream().map(call -> call.attempt));
    List<Call> claimed = new ArrayList<>();
    Optional<Outcome> recorded;
    try {
      List<Attempt> candidates =
          Attempt.inLockOrder(
              wanted.stream()
                  .map(it -> new Attempt(it, processor.decoder()))
                  .filter(processor.effects()::isPlainCall));
      candidates.forEach(attempt -> processor.pendingWrites().flush(attempt.key()));
      recorded =
          MessageTransaction.call(scope.jdbi(), it -> write(it, finished, candidates, claimed));
    } catch (RuntimeException failure) {
      log.debug("calls could not share a transaction, so they continue separately", failure);
      claimed.forEach(this::release); // The commit may have succeeded.
      return Optional.empty();
    }
    if (recorded.isPresent()) {
      finished.forEach(it -> processor.effects().renewals().recorded(it.effect().orElseThrow()));
      processor.reportSettled(finished, recorded.get());
    }
    return recorded.map(outcome -> new Exchange(outcome, claimed));
  }

  /** Returns the outcome of the finished calls, unless the transaction rolls back. */
  private Optional<Outcome> write(
      MessageTransaction transaction,
      List<Attempt> finished,
      List<Attempt> candidates,
      List<Call> claimed) {
    Handle handle = transaction.handle();
    if (!(processor.batches().enter(handle, finished, candidates)
        instanceof BatchPlan.Apply plan)) {
      transaction.setRollbackOnly();
      return Optional.empty();
    }
    claims.markDone(handle, messages(finished));
    GroupOrder.removeDeferred(handle, finished);
    List<Attempt> applied = plan.toApply();
    if (!applied.isEmpty()) {
      CommitGuard.of(handle)
          .ifPresent(it -> it.expectApplied(handle, applied.getFirst().incoming()));
    }
    List<Attempt> unclaimed = withoutEarlierClaims(handle, plan.next());
    List<Call> calls = unclaimed.stream().map(attempt -> new Call(attempt)).toList();
    List<Message> toClaim = unclaimed.stream().map(Attempt::forHandler).toList();
    if (!claims.claim(handle, toClaim, processor.effects()::claimDuration)) {
      lookupsLeft.set(LOOKUPS);
      transaction.setRollbackOnly();
      return Optional.empty();
    }
    claimed.addAll(calls);
    return Optional.of(plan.outcome(Map.of()));
  }

  /**
   * A stop, pause or crash leaves claims behind, each of which would fail a whole exchange. They
   * come in runs, so the lookup is usually skipped.
   */
  private List<Attempt> withoutEarlierClaims(Handle handle, List<Attempt> next) {
    if (lookupsLeft.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
      return next;
    }
    Set<DedupKey> earlier = claims.findEarlier(handle, messages(next));
    if (!earlier.isEmpty()) {
      lookupsLeft.set(LOOKUPS);
    }
    return next.stream().filter(it -> !earlier.contains(it.incoming().dedupKey())).toList();
  }

  /**
   * Calls the listener. The slot has no connection permit, and has one afterwards only if there is
   * an outcome.
   *
   * @return empty if the call has returned, and an exchange must record it
   */
  public Optional<Outcome> call(Call call, HandlerSlot slot) {
    List<Attempt> alone = List.of(call.attempt);
    Outcome outcome = processor.spans().around(alone, false, _ -> invoke(call, slot));
    if (!(outcome instanceof Outcome.Applied)) {
      return Optional.of(processor.end(alone, outcome));
    }
    if (call.attempt.effect().orElseThrow().result().isEmpty()) {
      return Optional.empty();
    }
    slot.acquireConnection();
    return Optional.of(recordAlone(call, slot)); // An exchange stores no results.
  }

  private Outcome invoke(Call call, HandlerSlot slot) {
    List<Attempt> alone = List.of(call.attempt);
    call.attempt.begin();
    try {
      processor
          .effects()
          .callClaimed(call.attempt, call.claimedAt, processor.thread(alone, Map.of(), slot));
      return new Outcome.Applied(false);
    } catch (Exception failure) {
      slot.acquireConnection();
      return processor.failures().outcome(alone, Set.of(), failure);
    }
  }

  /** Records a returned call in a transaction of its own. */
  public Outcome recordAlone(Call call, HandlerSlot slot) {
    Attempt fresh = new Attempt(call.envelope(), processor.decoder());
    fresh.setEffect(call.attempt.effect().orElseThrow());
    List<Attempt> alone = List.of(fresh);
    return processor.end(alone, processor.attempt(alone, processor.thread(alone, Map.of(), slot)));
  }

  /** Gives back the claim on a call that has not started, with the other {@link PendingWrites}. */
  public void release(Call call) {
    lookupsLeft.set(LOOKUPS);
    processor
        .pendingWrites()
        .add(
            call.attempt.key(),
            () ->
                MessageTransaction.run(
                    scope.jdbi(),
                    handle -> claims.release(handle, call.attempt.incoming().message())));
  }

  private static List<Message> messages(List<Attempt> attempts) {
    return attempts.stream().map(attempt -> attempt.incoming().message()).toList();
  }
}
