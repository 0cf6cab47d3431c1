package dev.lanekeeper.core.process;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnReordered;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.process.effect.ClaimRenewals;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.process.failure.RetryPolicy;
import dev.lanekeeper.core.store.blocked.OpenFailures;
import dev.lanekeeper.core.store.deferred.DeferredClaims;
import dev.lanekeeper.core.store.effect.CallClaims;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.inbox.BatchInbox;
import dev.lanekeeper.core.trace.MessageTraces;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * The components that process messages, and their wiring.
 *
 * @param listenerCalls present if the handler has its own transactions
 * @param deferrals stores and loads deferred messages
 * @param watchdog detects handlers that hang
 * @param gapTimeout parks groups that wait too long
 * @param failureRun detects that every message fails
 * @param pendingWrites retries writes until the database accepts them
 */
public record Processing(
    Rules rules,
    Processor processor,
    LargeBodies largeBodies,
    Optional<ListenerCalls> listenerCalls,
    WaitingMessages waiting,
    Deferrals deferrals,
    HandlerWatchdog watchdog,
    ClaimRenewals renewals,
    Redrives redrives,
    GapTimeout gapTimeout,
    FailureRun failureRun,
    PendingWrites pendingWrites) {

  /**
   * The settings of message processing.
   *
   * @param maxHeld the maximum number of held messages in one group
   * @param messagesPerTransaction the maximum number of messages in one transaction
   * @param gapTimeout how long a group waits for a missing message before it is parked
   * @param inboxBody what is kept of the content of applied messages
   * @param maxBodyBytes the size above which a body is not read
   */
  public record Rules(
      String consumerGroup,
      SequencePolicy sequences,
      OnExhausted onExhausted,
      OnReordered onReordered,
      OnUnknownEffect onUnknownEffect,
      RetryPolicy retryPolicy,
      int maxHeld,
      BatchLimits messagesPerTransaction,
      Duration gapTimeout,
      InboxBody inboxBody,
      long maxBodyBytes) {}

  /** Creates the components. */
  public static Processing of(
      ProcessingScope scope,
      Rules rules,
      Decoder decoder,
      MessageHandler handler,
      CircuitBreaker breaker,
      MessageTraces traces,
      SuspectSlot suspects) {
    Jdbi jdbi = scope.jdbi();
    PendingWrites pendingWrites = new PendingWrites();
    GroupRules groupRules =
        new GroupRules(
            rules.sequences(), rules.onExhausted(), rules.onReordered(), rules.maxHeld());
    GroupStore store = new GroupStore(scope, groupRules, rules.inboxBody());
    FailureRun failureRun = new FailureRun(jdbi, new OpenFailures(rules.onExhausted()));
    GroupOrder order = new GroupOrder(scope, groupRules, store, failureRun);
    HandlerWatchdog watchdog = new HandlerWatchdog(scope);
    AttemptRecorder attempts = new AttemptRecorder(scope, rules.retryPolicy(), suspects);
    boolean isListener = handler instanceof ListenerHandler;
    String process = ManagementFactory.getRuntimeMXBean().getName();
    String name = isListener ? CallClaims.ownerOf(process, scope.workerId()) : process;
    ClaimRenewals renewals = new ClaimRenewals();
    EffectCalls effects =
        new EffectCalls(
            scope,
            handler,
            rules.onUnknownEffect(),
            name,
            order,
            watchdog,
            renewals,
            pendingWrites);
    PartialCommits partialCommits = new PartialCommits(jdbi, groupRules, store, pendingWrites);
    Processor processor =
        new Processor(
            scope,
            decoder,
            store,
            new BatchStore(new BatchInbox(scope.dialect()), groupRules, store, rules.inboxBody()),
            order,
            attempts,
            effects,
            new HandlerCall(scope, handler, effects, watchdog, partialCommits, new CulpritSearch()),
            new FailureHandler(
                scope,
                order,
                attempts,
                effects,
                pendingWrites,
                rules.retryPolicy(),
                breaker,
                failureRun),
            pendingWrites,
            new AttemptSpans(traces));
    DeferredClaims claims = new DeferredClaims(rules.consumerGroup(), scope.workerId());
    LargeBodies largeBodies = new LargeBodies(scope, rules, decoder, suspects);
    Deferrals deferrals = new Deferrals(scope, claims, decoder);
    Rekeying rekeying = new Rekeying(jdbi, decoder, groupRules, store, order);
    WaitingMessages waiting = new WaitingMessages(jdbi, rules.consumerGroup(), deferrals, rekeying);
    return new Processing(
        rules,
        processor,
        largeBodies,
        isListener
            ? Optional.of(
                new ListenerCalls(scope, processor, new CallClaims(scope.dialect(), name)))
            : Optional.empty(),
        waiting,
        deferrals,
        watchdog,
        renewals,
        new Redrives(
            jdbi, decoder, largeBodies, waiting, processor, rules.messagesPerTransaction()),
        new GapTimeout(jdbi, rules, store),
        failureRun,
        pendingWrites);
  }
}
