package dev.lanekeeper.outbox;

import dev.lanekeeper.common.jdbc.IndexScans;
import dev.lanekeeper.common.jdbc.Rows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.result.ResultIterable;
import org.jdbi.v3.core.result.ResultIterator;
import org.jdbi.v3.core.statement.Query;

/** Reads unsent rows from the outbox. Thread-safe. */
record OutboxRows(String topic) {
  /** The last sent sequence number in the group of the row {@code unsent}. */
  static final String LAST_SENT =
      """
      coalesce((select sent.last_sequence
                  from outbox_sent sent
                 where sent.topic = unsent.topic and sent.message_group = unsent.message_group), 0)
      """;

  /** With joins instead of scalar subqueries, a planner may read and sort the whole backlog. */
  private static final String UNSENT =
      """
      select number, message_group, sequence, source, event_id, type, subject, event_time,
             content_type, tag, last_in_sequence, trace_parent, body, LAST_SENT as last_sent
        from outbox unsent force index (outbox_by_state)
       where topic = :topic
         and sent_at is null
         and number > :after
         and message_group not in (<excluded>)
         and (select head.sent_at is null
                     and unsent.sequence - head.sequence between 0 and :page - 1
                from outbox head force index (primary)
               where head.topic = unsent.topic
                 and head.message_group = unsent.message_group
                 and IS_NEXT)
       order by number
       fetch first :page rows only
      """;

  private static final String UNSENT_BY_KEY = unsentSql("head.sequence = LAST_SENT + 1");

  /**
   * PostgreSQL ignores {@code force index}, and may search all rows of the topic in {@code
   * outbox_key}. Only the primary key has this order.
   */
  private static final String UNSENT_BY_ORDER =
      unsentSql("head.sequence between LAST_SENT + 1 and LAST_SENT + 1 order by head.sequence");

  private static final String IS_UNSENT =
      """
      select count(*)
        from outbox
       where topic = :topic
         and message_group = :message_group
         and sequence = :sequence
         and (sent_at is null) is true
      """;

  /** The JDBC fetch size is small because bodies may be large. */
  private static final int FETCH_SIZE = 16;

  private static final long MAX_PAGE_BYTES = 32L * 1024 * 1024;

  /**
   * A placeholder that keeps the SQL list of excluded groups from being empty. No real group has an
   * empty name.
   */
  private static final String NO_GROUP = "";

  /**
   * Returns the next page of unsent rows in insertion order. The page is shorter if the bodies are
   * large. Rows that cannot be sent yet are omitted, so that their bodies are not read repeatedly:
   * those of excluded groups, those of groups whose next sequence number is missing, and those more
   * than {@code page} numbers after their group's last sent row.
   *
   * @param after the row number after which to start
   * @param page the maximum number of rows
   * @param excluded the message groups to omit
   */
  List<OutboxRow> unsent(Handle handle, long after, int page, Collection<String> excluded) {
    return IndexScans.call(
        handle,
        transaction -> {
          List<OutboxRow> rows = new ArrayList<>();
          long bytes = 0;
          try (ResultIterator<OutboxRow> found =
              query(transaction, after, page, excluded).iterator()) {
            while (found.hasNext() && bytes < MAX_PAGE_BYTES) {
              OutboxRow row = found.next();
              rows.add(row);
              bytes += row.body().length;
            }
          }
          return rows;
        });
  }

  /**
   * Returns the rows that follow their group's last sent row without a gap, in sequence order. A
   * row whose predecessor is uncommitted or missing waits, as do its successors (ops/adr/0006).
   */
  static List<OutboxRow> readyRows(List<OutboxRow> page) {
    Map<String, List<OutboxRow>> groups = new LinkedHashMap<>();
    for (OutboxRow row : page) {
      groups.computeIfAbsent(row.messageGroup(), _ -> new ArrayList<>()).add(row);
    }
    List<OutboxRow> readyRows = new ArrayList<>();
    for (List<OutboxRow> group : groups.values()) {
      group.sort(Comparator.comparingLong(OutboxRow::sequence));
      long next = group.getFirst().lastSent() + 1;
      for (OutboxRow row : group) {
        if (row.sequence() == next) {
          readyRows.add(row);
          next++;
        }
      }
    }
    return readyRows;
  }

  /** Returns whether a row exists and is unsent. */
  boolean isUnsent(Handle handle, String messageGroup, long sequence) {
    return handle
            .createQuery(IS_UNSENT)
            .bind("topic", topic)
            .bind("message_group", messageGroup)
            .bind("sequence", sequence)
            .mapTo(Long.class)
            .one()
        > 0;
  }

  private static String unsentSql(String isNext) {
    return UNSENT.replace("IS_NEXT", isNext).replace("LAST_SENT", LAST_SENT);
  }

  private ResultIterable<OutboxRow> query(
      Handle transaction, long after, int page, Collection<String> excluded) {
    Query query =
        transaction
            .createQuery(IndexScans.isPostgres(transaction) ? UNSENT_BY_ORDER : UNSENT_BY_KEY)
            .setFetchSize(FETCH_SIZE)
            .bind("topic", topic)
            .bind("after", after)
            .bind("page", page)
            .bindList("excluded", Stream.concat(Stream.of(NO_GROUP), excluded.stream()).toList());
    return Rows.of(query, OutboxRow.class);
  }
}
