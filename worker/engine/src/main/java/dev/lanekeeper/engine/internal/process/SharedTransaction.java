package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.message.DecodedMessage;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.effect.EffectCaller;
import dev.lanekeeper.engine.internal.process.effect.HandlerCode;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.FastPath;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies several messages in one transaction, or none of them. A failure does not count as an
 * attempt: the messages are processed again, and those that caused it get their own transactions
 * (ops/adr/0010). Thread-safe; the caller ensures that no other thread processes messages of the
 * same groups.
 */
public final class SharedTransaction {
  private static final Logger log = LoggerFactory.getLogger(SharedTransaction.class);

  private final Jdbi jdbi;
  private final Decoder decoder;
  private final HandlerInvoker handler;
  private final FastPath fastPath;
  private final EffectCaller effects;
  private final FailureHandler failures;
  private final PartialCommits partialCommits;
  private final Listeners<ProcessListener> listeners;
  private final FaultPoints faults;
  private final Processing.Rules rules;
  private final int maxMessages;
  private final Set<Class<?>> loggedFailures = ConcurrentHashMap.newKeySet();

  SharedTransaction(
      Jdbi jdbi,
      Decoder decoder,
      HandlerInvoker handler,
      FastPath fastPath,
      EffectCaller effects,
      FailureHandler failures,
      PartialCommits partialCommits,
      Listeners<ProcessListener> listeners,
      FaultPoints faults,
      Processing.Rules rules,
      MessageTraces traces) {
    this.jdbi = jdbi;
    this.decoder = decoder;
    this.handler = handler;
    this.fastPath = fastPath;
    this.effects = effects;
    this.failures = failures;
    this.partialCommits = partialCommits;
    this.listeners = listeners;
    this.faults = faults;
    this.rules = rules;
    // Tracing disables sharing, because each message's span must enclose its own transaction.
    this.maxMessages = traces.isEnabled() ? 1 : rules.messagesPerTransaction();
  }

  /** A message of a shared transaction, with its state. */
  public record Part(RawMessage raw, ProcessingState state) {}

  /** Returns the maximum number of messages in one transaction. */
  public int maxMessages() {
    return maxMessages;
  }

  /**
   * Applies all messages or none. After a failure, at least one message is marked to run in its own
   * transaction.
   *
   * @param parts messages without earlier attempts; those of one group in their order
   * @return whether all messages were applied and committed
   */
  public boolean apply(List<Part> parts) {
    boolean applied = tryCommit(parts);
    listeners.notifyListeners(listener -> listener.shared(applied));
    if (applied) {
      for (Part part : parts) {
        faults.passed(Step.COMMITTED);
        failures.settled();
        listeners.notifyListeners(
            listener ->
                listener.settled(
                    part.raw(), part.state().currentAttempt(), new Outcome.Applied(false)));
      }
    }
    return applied;
  }

  private boolean tryCommit(List<Part> parts) {
    try {
      List<Attempt> attempts = attemptsInLockOrder(parts);
      if (attempts.size() == parts.size()
          && MessageTransaction.call(jdbi, transaction -> applyAll(transaction, attempts))) {
        return true;
      }
    } catch (Exception failure) {
      // The messages will be processed again. This is safe even if the commit succeeded despite the
      // exception, because the inbox then detects the duplicates.
      logFailure(failure, parts.size());
    }
    parts.forEach(part -> part.state().undo());
    boolean isCauseUnknown = parts.stream().allMatch(part -> part.state().mayShare());
    if (isCauseUnknown) {
      parts.forEach(part -> part.state().excludeFromSharing());
    }
    return false;
  }

  /**
   * Orders the messages: the first of each group, then the second of each group, and so on. Groups
   * are sorted by name, so that two workers lock their rows in the same order. Omits messages that
   * need their own transaction.
   */
  private List<Attempt> attemptsInLockOrder(List<Part> parts) {
    record Ranked(Attempt attempt, int rank) {}
    Map<String, Integer> counts = new HashMap<>();
    Map<String, Long> positions = new HashMap<>();
    List<Ranked> ranked = new ArrayList<>();
    for (Part part : parts) {
      int rank = counts.merge(part.raw().messageGroup(), 1, Integer::sum);
      // A message cannot be applied while the table of deferred messages has an earlier row of its
      // group. The rows of this transaction's own messages remain until it ends, so the first
      // message of a group would block the others. To avoid that, give all messages of a group the
      // first one's position in that table.
      long position =
          positions.computeIfAbsent(
              part.raw().messageGroup(), group -> part.state().deferredPosition());
      attemptOf(part, position)
          .ifPresentOrElse(
              attempt -> ranked.add(new Ranked(attempt, rank)), part.state()::excludeFromSharing);
    }
    return ranked.stream()
        .sorted(
            Comparator.comparingInt(Ranked::rank)
                .thenComparing(entry -> entry.attempt().message().key().name()))
        .map(Ranked::attempt)
        .toList();
  }

  private Optional<Attempt> attemptOf(Part part, long deferredPosition) {
    try {
      DecodedMessage decoded = decoder.decode(part.raw()).orThrow();
      Message message = decoded.message();
      faults.passed(Step.DECODED);
      if (partialCommits.resolve(GroupKey.of(message), part.state()).isPresent()
          || decoded.isIgnored()
          || HandlerCode.guarded(() -> effects.hasEffect(message))) {
        return Optional.empty();
      }
      IncomingMessage incoming =
          IncomingMessage.of(decoded, part.state()::sinceDelivery)
              .atDeferredPosition(deferredPosition);
      return Optional.of(new Attempt(rules.inboxBody().of(incoming), part.state(), 1));
    } catch (Exception failure) {
      // Exclude the message from the shared transaction. The same exception occurs again when the
      // message is processed alone, and is reported then.
      return Optional.empty();
    }
  }

  /**
   * Writes all inbox rows first, so that no handler runs if any message is not next in its group.
   */
  private boolean applyAll(MessageTransaction transaction, List<Attempt> attempts)
      throws Exception {
    attempts.forEach(attempt -> attempt.state().begin(1));
    List<IncomingMessage> refused =
        fastPath.tryRecordAll(
            transaction.handle(), attempts.stream().map(Attempt::message).toList(), 1);
    if (refused.isEmpty()) {
      handler.handle(transaction, attempts);
      return true;
    }
    for (Attempt attempt : attempts) {
      if (refused.contains(attempt.message())) {
        attempt.state().skipFastPath();
        attempt.state().excludeFromSharing();
      }
    }
    transaction.setRollbackOnly();
    return false;
  }

  /**
   * Logs each kind of failure once, because a failure that occurs only in shared transactions is
   * reported nowhere else.
   */
  private void logFailure(Exception failure, int messages) {
    if (!(failure instanceof LostLeaseException) && loggedFailures.add(failure.getClass())) {
      log.info(
          "{} messages could not share a transaction, so each runs in its own. This is logged"
              + " once for each kind of failure: {}",
          messages,
          ErrorText.brief(failure));
    }
    log.debug("{} messages run in their own transactions", messages, failure);
  }
}
