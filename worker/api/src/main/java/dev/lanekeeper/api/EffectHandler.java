package dev.lanekeeper.api;

import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * A handler with an effect outside the database, such as an HTTP call or a mail. Such an effect
 * cannot roll back with the transaction.
 *
 * <p>The worker therefore works in three steps:
 *
 * <ol>
 *   <li>It records in the database that the call is about to start.
 *   <li>It runs {@link #call}, without a transaction.
 *   <li>It stores the result together with the record of the message, and runs {@link #settle} in
 *       the same transaction.
 * </ol>
 *
 * <p>If the process dies in between, it is unknown whether the effect happened. The option {@code
 * --on-unknown-effect} then decides: call again with the same idempotency key, ask {@link
 * #reconcile}, or park the message group.
 */
public interface EffectHandler extends MessageHandler {

  /**
   * Makes the call. Calls for messages of one group happen one at a time and in order.
   *
   * <p>The type of the exception shows the worker whether the effect happened. Throw {@link
   * RejectedMessageException}, {@link TryAgainException} or {@link EnvironmentException} only if
   * you are sure that it did not, as after a refused connection. After a timeout or a broken
   * connection, the service may have acted: throw {@link UnknownOutcomeException}. An {@link
   * java.io.IOException} can mean either. A rejection by {@link JsonBody} or {@link Message} leaves
   * the outcome unknown, unless another call is allowed.
   *
   * @param key the idempotency key, which is the same on every attempt. Send it along, so that the
   *     called service can recognize repeats
   * @return a result for {@link #settle}, or empty; it has the same limits as the result of {@link
   *     MessageHandler#handle}
   * @throws RejectedMessageException if there was no effect, and the message can never succeed
   * @throws TryAgainException if there was no effect, and a later attempt may succeed. If its cause
   *     is an {@link UnknownOutcomeException}, the outcome is unknown
   * @throws EnvironmentException if there was no effect, because the service is down. The worker
   *     calls again, whatever {@code --on-unknown-effect} is
   * @throws UnknownOutcomeException if it is unknown whether the effect happened
   * @throws Exception for any other failure, which is treated like {@link UnknownOutcomeException}
   */
  Optional<String> call(Message message, IdempotencyKey key) throws Exception;

  /**
   * Finds out whether an earlier call had its effect, for example by asking the called service.
   * Called outside a transaction, possibly in another process than {@link #call}.
   *
   * @throws Exception if the outcome cannot be determined now; the worker asks again in the next
   *     attempt
   */
  default Reconciliation reconcile(Message message, IdempotencyKey key) throws Exception {
    return Reconciliation.unknown();
  }

  /**
   * Makes the database changes for a message after its effect has happened, for example to store
   * the id that the called service returned. The rules of {@link MessageHandler#handle} for the
   * transaction and for exceptions apply. If this method fails, the worker retries it without
   * repeating {@link #call}.
   *
   * @param result what {@link #call} or {@link #reconcile} returned, possibly in an earlier attempt
   * @return the result to store with the message
   */
  default Optional<String> settle(Message message, Optional<String> result, Handle handle)
      throws Exception {
    return result;
  }

  /** Returns whether a message needs a call. If not, it goes to {@link MessageHandler#handle}. */
  default boolean hasEffect(Message message) {
    return true;
  }

  /**
   * Returns the longest time that {@link #call} can take. No other process makes this call in the
   * meantime. After a crash, the message waits this long.
   */
  default Duration longestCall(Message message) {
    return Duration.ofMinutes(1);
  }

  /**
   * Returns whether it is safe to call again with the same key if the outcome is unknown. By
   * default it is not.
   */
  default boolean mayCallAgain(Message message) {
    return false;
  }

  /** Handles messages without an effect. Override it if {@link #hasEffect} can return false. */
  @Override
  default Optional<String> handle(Message message, Handle handle) throws Exception {
    throw new IllegalStateException("hasEffect says no, and nothing else is to be done");
  }
}
