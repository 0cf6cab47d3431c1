package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.process.effect.EffectCaller;
import dev.lanekeeper.engine.internal.process.effect.OnUnknownEffect;
import dev.lanekeeper.engine.internal.process.failure.RetryPolicy;
import dev.lanekeeper.engine.internal.store.DeferredClaims;
import dev.lanekeeper.engine.internal.store.Dialect;
import dev.lanekeeper.engine.internal.store.FastPath;
import dev.lanekeeper.engine.internal.store.InboxBody;
import dev.lanekeeper.engine.internal.store.KeyOrderFastPath;
import dev.lanekeeper.engine.internal.store.SequencePolicy;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.UUID;
import org.jdbi.v3.core.Jdbi;

/**
 * The components that process messages, and their wiring.
 *
 * @param processor processes messages that the broker delivers
 * @param shared applies several messages in one transaction
 * @param heldMessages processes held messages when their group is unblocked or redriven
 * @param deferrals stores and loads deferred messages
 * @param watchdog detects handlers that hang
 * @param deadLetters replays dead letters for operators
 * @param gapTimeout parks groups that wait too long
 * @param pendingWrites retries writes until the database accepts them
 */
public record Processing(
    MessageProcessor processor,
    SharedTransaction shared,
    HeldMessageProcessor heldMessages,
    Deferrals deferrals,
    HandlerWatchdog watchdog,
    DeadLetterReplay deadLetters,
    GapTimeout gapTimeout,
    PendingWrites pendingWrites) {

  /**
   * The settings of message processing.
   *
   * @param maxHeld the maximum number of held messages in one group
   * @param messagesPerTransaction the maximum number of messages in one transaction
   * @param gapTimeout how long a group waits for a missing message before it is parked
   * @param inboxBody what is kept of the content of applied messages
   */
  public record Rules(
      String consumerGroup,
      SequencePolicy sequences,
      OnExhausted onExhausted,
      OnReordered onReordered,
      OnUnknownEffect onUnknownEffect,
      RetryPolicy retryPolicy,
      int maxHeld,
      int messagesPerTransaction,
      Duration gapTimeout,
      InboxBody inboxBody) {}

  /** Creates the components without fault injection and tracing. */
  public static Processing of(
      Jdbi jdbi,
      Dialect dialect,
      Decoder decoder,
      MessageHandler handler,
      Rules rules,
      Listeners<ProcessListener> listeners) {
    return of(
        jdbi,
        jdbi,
        dialect,
        decoder,
        handler,
        rules,
        listeners,
        MessageTraces.OFF,
        FaultPoints.NONE,
        UUID.randomUUID().toString());
  }

  /**
   * Creates the components.
   *
   * @param handlerJdbi the source of the transactions in which the handler runs
   * @param self the id of the worker
   */
  public static Processing of(
      Jdbi jdbi,
      Jdbi handlerJdbi,
      Dialect dialect,
      Decoder decoder,
      MessageHandler handler,
      Rules rules,
      Listeners<ProcessListener> listeners,
      MessageTraces traces,
      FaultPoints faults,
      String self) {
    PendingWrites pendingWrites = new PendingWrites();
    FastPath fastPath = new KeyOrderFastPath(dialect.fastPath(rules.sequences()));
    FailureHandler failures =
        new FailureHandler(new ConnectionLosses(jdbi, dialect), rules.retryPolicy(), listeners);
    LockedGroups groups = new LockedGroups(jdbi, listeners, faults);
    DeadLetterPolicy deadLetter = new DeadLetterPolicy(groups, listeners);
    ParkPolicy park = new ParkPolicy(groups, deadLetter, listeners, faults);
    PartialCommits partialCommits = new PartialCommits(jdbi, park, pendingWrites);
    FailurePolicy policy =
        switch (rules.onExhausted()) {
          case PARK -> park;
          case SKIP -> deadLetter;
        };
    InboxTransaction transaction =
        new InboxTransaction(
            groups,
            policy,
            park,
            deadLetter,
            new ReorderCheck(rules.onReordered(), park, listeners),
            rules,
            listeners,
            faults);
    EffectCaller effects =
        new EffectCaller(
            jdbi,
            handler,
            rules.onUnknownEffect(),
            ManagementFactory.getRuntimeMXBean().getName(),
            listeners,
            faults,
            System::nanoTime);
    HandlerWatchdog watchdog = new HandlerWatchdog(jdbi, listeners, System::nanoTime);
    HandlerInvoker invoker =
        new HandlerInvoker(
            groups,
            watchdog,
            handler,
            effects,
            dialect.transactionCheck(),
            partialCommits,
            listeners,
            faults);
    AttemptRecorder attempts =
        new AttemptRecorder(jdbi, effects.records(), pendingWrites, failures, faults, self);
    AttemptRunner runner =
        new AttemptRunner(
            handlerJdbi,
            groups,
            fastPath,
            rules.inboxBody(),
            invoker,
            effects.records(),
            attempts,
            failures,
            partialCommits,
            listeners,
            traces,
            faults);
    return new Processing(
        new MessageProcessor(decoder, transaction, attempts, runner, faults),
        new SharedTransaction(
            handlerJdbi,
            decoder,
            invoker,
            fastPath,
            effects,
            failures,
            partialCommits,
            listeners,
            faults,
            rules,
            traces),
        new HeldMessageProcessor(
            jdbi, rules.consumerGroup(), decoder, groups, transaction, runner, failures, self),
        new Deferrals(
            jdbi, new DeferredClaims(rules.consumerGroup(), self), decoder, listeners, faults),
        watchdog,
        new DeadLetterReplay(decoder, runner, effects.records(), rules.inboxBody()),
        new GapTimeout(jdbi, rules, groups),
        pendingWrites);
  }
}
