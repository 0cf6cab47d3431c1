package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.engine.internal.message.ErrorText;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;

/**
 * Counts the attempts of a held message in its own row. Every attempt is recorded before it starts,
 * because the broker does not redeliver held messages, so no delivery count would reveal a crash.
 * The extra write is acceptable because held messages are rare. Immutable.
 *
 * @param row the message, as it was read under the lock on its group's row
 */
public record HeldAttempts(GroupKey key, HeldRow row) implements AttemptCounter {
  private static final MessageGroups GROUPS = new MessageGroups();

  private static final String START =
      """
      update held_message
         set attempts = :attempts,
             last_error = coalesce(:last_error, last_error),
             started_by = :process,
             started_at = current_timestamp
      """
          + HeldMessages.AT_POSITION;

  private static final String THIS_ATTEMPT =
      HeldMessages.AT_POSITION
          + """
         and attempts = :attempts
         and started_by = :process
      """;

  private static final String FAIL =
      """
      update held_message
         set last_error = :last_error,
             started_by = null
      """
          + THIS_ATTEMPT;

  private static final String RELEASE =
      """
      update held_message
         set attempts = :attempts - 1,
             started_by = null
      """
          + THIS_ATTEMPT;

  @Override
  public RecordedAttempts read(Handle handle) {
    return new RecordedAttempts(
        row.message().attempts(), row.message().lastError(), row.attemptOwner());
  }

  @Override
  public void start(Handle handle, int number, Optional<String> lastError, String process) {
    bind(handle, START, number, process)
        .bind("last_error", lastError.map(ErrorText::storable))
        .execute();
  }

  @Override
  public void fail(Handle handle, int number, String error, String process) {
    GROUPS.lock(handle, key);
    bind(handle, FAIL, number, process).bind("last_error", ErrorText.storable(error)).execute();
  }

  @Override
  public void release(Handle handle, int number, String process) {
    GROUPS.lock(handle, key);
    bind(handle, RELEASE, number, process).execute();
  }

  private Update bind(Handle handle, String sql, int number, String process) {
    return Columns.bindGroup(handle.createUpdate(sql), key)
        .bind("position", row.position())
        .bind("attempts", number)
        .bind("process", process);
  }
}
