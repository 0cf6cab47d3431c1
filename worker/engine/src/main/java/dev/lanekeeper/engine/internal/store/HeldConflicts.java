package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.Reason;
import java.util.List;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;

/**
 * Reads and changes held messages of one group that compete for a dedup key or sequence number. The
 * caller holds the lock on the group's row. Not thread-safe.
 */
public record HeldConflicts(Handle handle, GroupKey key) {

  private static final String HELD =
      """
      select position, source, event_id, sequence, why from held_message
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and status = 'held' and why <> 'misrouted'
       order by position
      """;

  private static final String REPLACE =
      "update held_message set status = 'dead', why = 'replaced', started_by = null\n"
          + HeldMessages.AT_POSITION;

  private static final String ACCEPT =
      "update held_message set why = 'behind', attempts = 0, last_error = null, started_by = null\n"
          + HeldMessages.AT_POSITION;

  private static final String MOVE =
      "update held_message set position = :new_position\n" + HeldMessages.AT_POSITION;

  /** The fields of a held message that determine its order and its conflicts. */
  public record Entry(long position, DedupKey dedupKey, OptionalLong sequence, Reason reason) {

    public boolean competesWith(Entry other) {
      return position != other.position
          && (dedupKey.equals(other.dedupKey)
              || (sequence.isPresent() && sequence.equals(other.sequence)));
    }
  }

  /** Returns the group's own held messages in the order of their arrival. */
  public List<Entry> list() {
    return Columns.bindGroup(handle.createQuery(HELD), key)
        .map((row, _) ->
            new Entry(
                row.getLong("position"),
                new DedupKey(row.getString("source"), row.getString("event_id")),
                Columns.optionalLong(row, "sequence"),
                Reason.ofLabel(row.getString("why"))))
        .list();
  }

  /** Keeps a message only as history. */
  public void replace(Entry entry) {
    update(REPLACE, entry.position()).execute();
  }

  /** Clears the conflict and the attempts of a message. */
  public void accept(Entry entry) {
    update(ACCEPT, entry.position()).execute();
  }

  /** Swaps two positions, by which messages without a sequence number are ordered. */
  public void swap(Entry one, Entry other) {
    update(MOVE, other.position()).bind("new_position", -1L).execute();
    update(MOVE, one.position()).bind("new_position", other.position()).execute();
    update(MOVE, -1).bind("new_position", one.position()).execute();
  }

  private Update update(String sql, long position) {
    return Columns.bindGroup(handle.createUpdate(sql), key).bind("position", position);
  }
}
