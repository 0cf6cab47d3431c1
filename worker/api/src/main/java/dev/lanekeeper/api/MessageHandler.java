package dev.lanekeeper.api;

import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Applies messages to the database with the application's business logic. Implement {@link
 * #handle}; everything else is optional.
 *
 * <p>Everything that you write through the {@link Handle} commits together with the worker's record
 * of the message, at most once. If you throw an exception, it all rolls back. Calls to other
 * services do not roll back: use an {@link EffectHandler} for them.
 *
 * <p>One instance handles all messages. Messages of one group arrive one at a time and in order,
 * but several threads handle different groups in parallel. If the handler is {@link AutoCloseable},
 * the worker closes it when it stops, after the last message.
 */
public interface MessageHandler {

  /** The maximum length of a result, in characters. */
  int MAX_RESULT_LENGTH = 1_000_000;

  /**
   * Applies one message.
   *
   * <p>The transaction has timeouts, such as {@code --idle-in-transaction-timeout}. Create tables
   * before the worker starts, or with {@link #setUpStatements}: except on PostgreSQL, a statement
   * that changes the schema would commit the transaction.
   *
   * <p>The worker verifies the transaction afterwards. If it was rolled back, the attempt fails. If
   * a part was committed, the group is parked. To continue after a failed statement, roll back to a
   * savepoint.
   *
   * @param message the next message of its group
   * @param handle the open transaction. Do not commit, roll back or close it, and do not keep it
   *     after the call
   * @return a result to store, or empty. {@link #repeated} gets it when the message comes again.
   *     The attempt fails if the result is longer than {@link #MAX_RESULT_LENGTH} or contains a NUL
   *     character
   * @throws RejectedMessageException if the message can never succeed; it is not tried again
   * @throws ConflictingMessageException if the message contradicts what was applied; it is not
   *     tried again
   * @throws TryAgainException if this attempt failed, and you know when to try again
   * @throws EnvironmentException if something that the handler needs is down; this does not count
   *     as an attempt
   * @throws Exception if this attempt failed. The worker retries up to {@code --max-attempts}. A
   *     {@link java.sql.SQLException} about a connection, a lock or a timeout counts as an {@link
   *     EnvironmentException}, even if it is only the cause of the thrown exception
   */
  Optional<String> handle(Message message, Handle handle) throws Exception;

  /**
   * Returns the message group that the body belongs to. If the message was sent in another group,
   * it is not ordered with the other messages of its own group. The worker then rejects it as
   * misrouted, without calling {@link #handle}.
   *
   * <p>Called before {@link #handle}, in the same transaction. For a message with an effect, it is
   * called before {@link EffectHandler#call}, without a transaction.
   *
   * @return the group, compared byte for byte; empty if the body does not contain it
   * @throws RejectedMessageException if the body is unreadable
   */
  default Optional<String> messageGroupOf(Message message) {
    return Optional.empty();
  }

  /**
   * Returns whether several messages may be handled in one transaction, which is faster when many
   * are waiting. If one of them fails, all are rolled back and handled again, and that one gets its
   * own transaction.
   *
   * <p>Return true if {@link #handle} is quick, uses nothing but the database, and changes only
   * rows that belong to the message's group. {@code --messages-per-transaction} overrides this.
   */
  default boolean canShareTransactions() {
    return false;
  }

  /**
   * Called when an already applied message is delivered again. Use it, for example, to resend a
   * reply that was stored as the result. It is not called if {@link #handle} returned no result.
   *
   * <p>The call happens outside a transaction, before the message is acknowledged, and possibly in
   * another process than {@link #handle}. It happens on every repeat, as long as the result is
   * stored ({@code --inbox-retention}).
   *
   * @param result what {@link #handle} returned
   * @throws Exception if the call fails; the exception is logged and has no other effect, because
   *     the message was applied
   */
  default void repeated(Message message, String result) throws Exception {}

  /**
   * Returns SQL statements that a consumer runs at each start, before it receives. Each must be
   * harmless to repeat, as {@code create table if not exists} is. A statement that has succeeded
   * before is left out if it would have to wait for a lock. Each commits by itself, except that on
   * PostgreSQL a removal commits together with all later ones. Use a migration tool once your
   * tables change.
   *
   * <p>Session settings, such as those of a script from {@code pg_dump}, end with the set-up in
   * {@code worker.jar}. In an application's own pool, or behind a pooler such as PgBouncer, they
   * stay in a connection that is used again. There, leave them out.
   */
  default List<String> setUpStatements() {
    return List.of();
  }
}
