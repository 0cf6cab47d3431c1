package dev.lanekeeper.core.store.held;

import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.StatementSizes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.result.ResultIterator;

/**
 * Reads and deletes the first held messages of a group together, for a shared transaction.
 * Stateless and thread-safe.
 */
public final class HeldPages {
  /** The limit for all bodies of a page, as in a batch of delivered messages. */
  private static final long MAX_BYTES = 1 << 20;

  /**
   * A message is ordinary unless an attempt on it has not ended, or its reason has rules of its
   * own, as a conflict has.
   */
  private static final String ENTRIES =
      """
      select position, fingerprint, attempts, octet_length(body) as bytes, current_timestamp as read_at,
             case when why in ('early', 'behind', 'attempts', 'rejected') and started_by is null
                  then 1 else 0 end as is_ordinary
      """
          + HeldMessages.IN_ORDER
          + " fetch first :max_rows rows only";

  private static final String ROWS =
      "select *" + HeldMessages.IN_ORDER + " fetch first :max_rows rows only";

  private static final String AT_POSITIONS =
      """
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and position between :lowest and :highest and <position> in (<positions>)
      """;

  private record Entry(
      long position,
      String fingerprint,
      int attempts,
      long bytes,
      boolean isOrdinary,
      Instant readAt) {
    boolean matches(HeldRow row) {
      return isOrdinary
          && position == row.position()
          && attempts == row.message().attempts()
          && fingerprint.equals(row.message().fingerprint());
    }
  }

  /** Returns a group's first messages if at least two of them may share a transaction. */
  public List<HeldRow> read(Handle handle, GroupKey key, int maxMessages) {
    int count = 0;
    long bytes = 0;
    for (Entry entry : entries(handle, key, maxMessages)) {
      bytes += entry.bytes();
      if (!entry.isOrdinary() || bytes > MAX_BYTES) {
        break;
      }
      count++;
    }
    return count > 1 ? rows(handle, key, count) : List.of();
  }

  /** Measures the bodies again, because a row can have a compressed one. */
  private static List<HeldRow> rows(Handle handle, GroupKey key, int count) {
    List<HeldRow> page = new ArrayList<>();
    try (ResultIterator<HeldRow> rows =
        Columns.bindGroup(handle.createQuery(ROWS), key)
            .bind("max_rows", count)
            .map((row, _) -> HeldRow.read(row))
            .iterator()) {
      long bytes = 0;
      while (rows.hasNext()) {
        HeldRow row = rows.next();
        bytes += row.message().raw().body().length;
        if (!row.message().hasKeys() || bytes > MAX_BYTES) {
          break;
        }
        page.add(row);
      }
    }
    return page.size() > 1 ? page : List.of();
  }

  /**
   * Verifies that a page is unchanged, and still first in its group, which the caller has locked.
   *
   * @return the database's time; empty if the page is outdated
   */
  public Optional<Instant> verify(Handle handle, GroupKey key, List<HeldRow> page) {
    List<Entry> entries = entries(handle, key, page.size());
    for (int i = 0; i < page.size(); i++) {
      if (i == entries.size() || !entries.get(i).matches(page.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(entries.getFirst().readAt());
  }

  /** Deletes the rows of a page. */
  public void remove(Handle handle, GroupKey key, List<HeldRow> page) {
    List<Long> positions = page.stream().map(HeldRow::position).toList();
    Dialect dialect = Dialect.of(handle);
    String delete = dialect.deleteByPrimaryKey("held_message") + AT_POSITIONS;
    // PostgreSQL must search only the range. Without statistics, it finds a list so expensive that
    // it would read the whole group instead. MariaDB needs the list, so that it locks no other row.
    Columns.bindGroup(handle.createUpdate(delete), key)
        .define("position", dialect.bindsArrays() ? "position + 0" : "position")
        .bind("lowest", Collections.min(positions))
        .bind("highest", Collections.max(positions))
        .bindList("positions", StatementSizes.padded(positions))
        .execute();
  }

  private static List<Entry> entries(Handle handle, GroupKey key, int count) {
    return Columns.bindGroup(handle.createQuery(ENTRIES), key)
        .bind("max_rows", count)
        .map((row, _) ->
            new Entry(
                row.getLong("position"),
                row.getString("fingerprint"),
                row.getInt("attempts"),
                row.getLong("bytes"),
                row.getBoolean("is_ordinary"),
                row.getTimestamp("read_at").toInstant()))
        .list();
  }
}
