package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.internal.message.ErrorText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Counts the attempts of a message that was received from the broker. The count is kept in the
 * {@code attempt} table until the message is settled (its result is committed). A row exists only
 * after a failure or a possible crash (ops/adr/0003). Immutable.
 */
public record Attempts(Message message) implements AttemptCounter {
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
             started_by = null
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and started = :started
         and started_by = :started_by
      """;

  private static final String DELETE =
      """
      delete from attempt
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  @Override
  public RecordedAttempts read(Handle handle) {
    return bind(handle.createQuery(READ))
        .map(
            (row, context) ->
                new RecordedAttempts(
                    row.getInt("started"),
                    Optional.ofNullable(row.getString("last_error")),
                    AttemptOwner.read(row)))
        .findOne()
        .orElse(new RecordedAttempts(0, Optional.empty(), AttemptOwner.NONE));
  }

  @Override
  public void start(Handle handle, int number, Optional<String> lastError, String process) {
    write(handle, number, lastError, Optional.of(process));
  }

  @Override
  public void fail(Handle handle, int number, String error, String process) {
    write(handle, number, Optional.of(error), Optional.empty());
  }

  @Override
  public void release(Handle handle, int number, String process) {
    bind(handle.createUpdate(RELEASE))
        .bind("started", number)
        .bind("started_by", process)
        .execute();
  }

  /**
   * Deletes the attempt counter of a settled message, whose inbox row keeps the number of attempts.
   */
  public void delete(Handle handle) {
    bind(handle.createUpdate(DELETE)).execute();
  }

  /**
   * Updates the message's attempt counter. Inserts a missing counter, unless another process has
   * settled the message.
   */
  private void write(Handle handle, int number, Optional<String> error, Optional<String> process) {
    for (String sql : List.of(UPDATE, INSERT)) {
      int rows =
          bind(handle.createUpdate(sql))
              .bind("started", number)
              .bind("last_error", error.map(ErrorText::storable))
              .bind("started_by", process)
              .execute();
      if (rows > 0) {
        return;
      }
    }
  }

  private <S extends SqlStatement<S>> S bind(S statement) {
    return Columns.bindKey(statement, message.consumerGroup(), message.dedupKey());
  }
}
