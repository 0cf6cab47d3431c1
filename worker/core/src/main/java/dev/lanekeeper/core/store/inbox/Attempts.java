package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;
import org.jdbi.v3.core.statement.Update;
import org.jspecify.annotations.Nullable;

/**
 * Counts the attempts of a message that has no final result yet. A delivered message has a row in
 * the {@code attempt} table, but only after a failure or a possible crash (ops/adr/0003). A held
 * message or dead letter has the count in its own row. Immutable.
 */
public record Attempts(IncomingMessage message) {
  private static final String READ =
      String.format(
          Locale.ROOT,
          """
          select started, last_error, started_by, %s
            from attempt
           where consumer_group = :consumer_group and source = :source and event_id = :event_id
          """,
          AttemptOwner.recently("last_started_at"));

  private static final String UPDATE =
      """
      update attempt
         set started = greatest(started, :started),
             last_error = coalesce(:last_error, last_error),
             started_by = :started_by,
             last_started_at = current_timestamp
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  private static final String INSERT =
      """
      insert into attempt
        (consumer_group, source, event_id, started, last_error, started_by, last_started_at)
      select :consumer_group, :source, :event_id, :started, :last_error, :started_by,
             current_timestamp
       where not exists (
               select 1
                 from inbox
                where consumer_group = :consumer_group
                  and source = :source
                  and event_id = :event_id)
      on conflict do nothing
      """;

  private static final String RELEASE =
      """
      update attempt
         set started = :started - 1,
             last_error = coalesce(:last_error, last_error),
             started_by = null
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and started in (:started, :started - 1) and started_by = :started_by
      """;

  private static final String DELETE =
      """
      delete from attempt
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  /**
   * The age keeps a row whose message never returns from mattering for good. A row can also be left
   * over from an applied message, as sql/README.md describes.
   */
  private static final String ANY_FAILED_IN_BROKER =
      """
      select 1
        from attempt tried
       where consumer_group = :consumer_group and last_error is not null
         and last_started_at > current_timestamp - interval '24' hour
         and not exists (select 1
                           from deferred_message waiting
                          where waiting.consumer_group = tried.consumer_group
                            and waiting.source = tried.source
                            and waiting.event_id = tried.event_id)
         and not exists (select 1
                           from inbox applied
                          where applied.consumer_group = tried.consumer_group
                            and applied.source = tried.source
                            and applied.event_id = tried.event_id)
       fetch first 1 row only
      """;

  private static final String READ_HELD =
      "select attempts as started, last_error, started_by, "
          + AttemptOwner.recently("started_at")
          + " from held_message\n"
          + HeldMessages.AT_POSITION;

  private static final String START_HELD =
      """
      update held_message
         set attempts = :started, last_error = coalesce(:last_error, last_error),
             started_by = :started_by, started_at = current_timestamp
      """
          + HeldMessages.AT_POSITION;

  private static final String END_HELD =
      """
      update held_message
         set last_error = coalesce(:last_error, last_error), started_by = null, attempts = :counted
      """
          + HeldMessages.AT_POSITION
          + "   and attempts in (:started, :started - 1) and started_by = :started_by";

  private static final String SET_ERROR_OF_HELD =
      "update held_message set last_error = :last_error\n"
          + HeldMessages.AT_POSITION
          + "   and why = 'behind'";

  /**
   * The recorded attempts of a message.
   *
   * @param started how many attempts count
   * @param lastError the error of the last failed attempt
   * @param owner the process that started the last attempt, unless that attempt has ended
   */
  public record Recorded(int started, Optional<String> lastError, AttemptOwner owner) {
    /** The attempts of a message without a row. */
    public static final Recorded NONE = new Recorded(0, Optional.empty(), AttemptOwner.NONE);
  }

  /** Returns whether a message that is only in the broker has a row from a recent failure. */
  public static boolean hasFailureInBroker(Handle handle, String consumerGroup) {
    return handle
        .createQuery(ANY_FAILED_IN_BROKER)
        .bind("consumer_group", consumerGroup)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  public Recorded read(Handle handle) {
    return bind(handle.createQuery(message.isHeld() ? READ_HELD : READ))
        .map((row, _) ->
            new Recorded(
                row.getInt("started"),
                Optional.ofNullable(row.getString("last_error")),
                AttemptOwner.read(row)))
        .findOne()
        .orElse(Recorded.NONE);
  }

  /**
   * Records that an attempt is about to start.
   *
   * @param number how many attempts count if this one never ends
   * @param lastError the error of the previous attempt, which may not be recorded yet
   */
  public void start(Handle handle, int number, Optional<String> lastError, String process) {
    if (message.isHeld()) {
      update(handle, START_HELD, number, lastError, process).execute();
    } else {
      write(handle, number, lastError, process);
    }
  }

  public void fail(Handle handle, int number, String error, String process) {
    if (message.isHeld()) {
      endHeld(handle, number, number, Optional.of(error), process);
    } else {
      write(handle, number, Optional.of(error), null);
    }
  }

  /** Removes a started attempt from the count, unless another process has started one since. */
  public void release(Handle handle, int number, Optional<String> error, String process) {
    if (message.isHeld()) {
      endHeld(handle, number, number - 1, error, process);
    } else {
      update(handle, RELEASE, number, error, process).execute();
    }
  }

  /** Records the error of a held message that was not given up, without counting an attempt. */
  public void recordErrorOfHeld(Handle handle, String error) {
    new MessageGroups().lock(handle, message.key());
    update(handle, SET_ERROR_OF_HELD, 0, Optional.of(error), null).execute();
  }

  /** Deletes the row in {@code attempt}, once another row keeps the number of attempts. */
  public void delete(Handle handle) {
    bind(handle.createUpdate(DELETE)).execute();
  }

  private void endHeld(
      Handle handle, int number, int counted, Optional<String> error, String process) {
    new MessageGroups().lock(handle, message.key());
    update(handle, END_HELD, number, error, process).bind("counted", counted).execute();
  }

  /** Updates the row, or inserts a missing one unless another process has settled the message. */
  private void write(Handle handle, int number, Optional<String> error, @Nullable String process) {
    if (update(handle, UPDATE, number, error, process).execute() == 0) {
      update(handle, INSERT, number, error, process).execute();
    }
  }

  private Update update(
      Handle handle, String sql, int number, Optional<String> error, @Nullable String process) {
    return bind(handle.createUpdate(sql))
        .bind("started", number)
        .bind("last_error", error.map(text -> Columns.error(handle, text)).orElse(null))
        .bind("started_by", process);
  }

  private <S extends SqlStatement<S>> S bind(S statement) {
    return Columns.bindGroup(Columns.bindAttempt(statement, message), message.key())
        .bind("position", message.heldPosition().orElse(0));
  }
}
