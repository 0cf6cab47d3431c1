package dev.lanekeeper.core.store.group;

import static dev.lanekeeper.core.store.sql.Column.number;
import static dev.lanekeeper.core.store.sql.Column.text;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.sql.Column;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.KeyLookup;
import dev.lanekeeper.core.store.sql.RowSet;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;

/**
 * Records unusual events of message groups, in the transaction that causes them. For some kinds of
 * event, consecutive repetitions within an hour are counted in one row. A group keeps its last
 * {@value #MAX_ROWS} rows. Stateless and thread-safe.
 */
public final class GroupHistory {
  public static final int MAX_ROWS = 500;

  /** The SQL condition that the history does not show the fate of the inbox row {@code known}. */
  public static final String LACKS_FATE =
      """
      not exists (select 1
                    from group_history said
                   where said.consumer_group = known.consumer_group
                     and said.topic = known.topic
                     and said.message_group = known.message_group
                     and said.source = known.source
                     and said.event_id = known.event_id
                     and said.event in ('dead-lettered', known.fate))
      """;

  private static final String OF_GROUP =
      """
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
      """;

  /** The order makes PostgreSQL prefer the index by group, even while the table is empty. */
  private static final KeyLookup NEWEST =
      new KeyLookup(
          """
          select newest.message_group, newest.number, newest.event, newest.why, newest.error,
                 newest.source, newest.event_id, extent.row_count, extent.first_number,
                 newest.first_at > current_timestamp - interval '1' hour as is_recent
            from (select min(number) as first_number, max(number) as last_number, count(*) as row_count
                    from (select message_group, number from group_history
                           where consumer_group = :consumer_group and topic = :topic
                             and message_group in (<keys>)
                           order by message_group, number) numbers
                   group by message_group) extent
            join group_history newest on newest.number = extent.last_number
          """);

  private static final String COUNT =
      """
      update group_history
         set times = times + :times, source = :source, event_id = :event_id, sequence = :sequence,
             attempts = :attempts, last_at = current_timestamp
       where number = :number
      """;

  private static final RowSet<Entry> ROWS =
      new RowSet<>(
          "group_history",
          List.of(
              text("consumer_group", it -> it.group().consumerGroup()),
              text("topic", it -> it.group().topic()),
              text("message_group", it -> it.group().name()),
              text("event", it -> it.event().label()),
              text("why", Entry::why),
              text("source", it -> it.message().map(DedupKey::source).orElse(null)),
              text("event_id", it -> it.message().map(DedupKey::id).orElse(null)),
              number("sequence", it -> Column.orNull(it.sequence())),
              number("attempts", Entry::attempts),
              text("error", Entry::error),
              number("times", Entry::times)),
          Map.of("first_at", "current_timestamp", "last_at", "current_timestamp"));

  private static final String DELETE = "delete from group_history where number = :number";

  private static final String DELETE_OLDEST =
      "delete from group_history\n"
          + OF_GROUP
          + "   and number <= (select number\n"
          + "                    from (select number from group_history\n"
          + OF_GROUP
          + "                   order by number desc offset :most rows fetch first 1 row only) oldest)";

  private static final String GROUP_OF_FATE =
      """
      select topic, message_group
        from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  /**
   * Checks like {@link #LACKS_FATE}, but only in the first {@value #MAX_ROWS} rows. Further rows
   * are earlier copies, so a replay of many dead letters would read more for each.
   */
  private static final String COPY_FATE =
      """
      insert into group_history
        (consumer_group, topic, message_group, event, why, source, event_id, sequence, attempts,
         error, times, first_at, last_at)
      select consumer_group, topic, message_group, fate, '', source, event_id, sequence, attempts,
             '', 1, settled_at, settled_at
        from inbox known
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
         and not exists (select 1
                           from (select source, event_id, event
                                   from group_history force index (group_history_by_group)
                                  where consumer_group = :consumer_group and topic = :topic
                                    and message_group = :message_group
                                  order by number
                                  fetch first <rows> rows only) said
                          where said.source = known.source and said.event_id = known.event_id
                            and said.event in ('dead-lettered', known.fate))
      """
          .replace("<rows>", Integer.toString(MAX_ROWS));

  private record Entry(
      GroupKey group,
      GroupEvent event,
      String why,
      Optional<DedupKey> message,
      OptionalLong sequence,
      long attempts,
      String error,
      long times) {

    static Entry of(
        List<IncomingMessage> ofOneGroup,
        GroupEvent event,
        String why,
        int attempts,
        String error) {
      IncomingMessage last = ofOneGroup.getLast();
      return new Entry(
          last.key(),
          event,
          why,
          Optional.of(last.message().dedupKey()),
          last.message().sequence(),
          attempts,
          error,
          ofOneGroup.size());
    }

    /** Returns whether this entry is counted in the newest row of its group. */
    boolean repeats(ResultSet newest) throws SQLException {
      return event.isAggregated()
          && newest.getBoolean("is_recent")
          && event.label().equals(newest.getString("event"))
          && why.equals(newest.getString("why"))
          && error.equals(newest.getString("error"))
          && (event != GroupEvent.FAILED
              || (message.orElseThrow().source().equals(newest.getString("source"))
                  && message.orElseThrow().id().equals(newest.getString("event_id"))));
    }
  }

  private record Newest(Entry entry, long number, long firstNumber, int rows, boolean isRepeated) {}

  /**
   * Records what happened to a message.
   *
   * @param why a short reason; may be empty
   * @param attempts how often the handler was started
   * @param error the error text; may be empty
   */
  public void record(
      Handle handle,
      IncomingMessage message,
      GroupEvent event,
      String why,
      int attempts,
      String error) {
    write(
        handle,
        List.of(Entry.of(List.of(message), event, why, attempts, Columns.error(handle, error))));
  }

  /**
   * Records that messages of one group were held.
   *
   * @param attempts how often the handler was started for the last of them
   */
  public void recordHeld(
      Handle handle, List<IncomingMessage> ofGroup, Reason reason, int attempts) {
    write(handle, List.of(Entry.of(ofGroup, GroupEvent.HELD, reason.label(), attempts, "")));
  }

  /** Records duplicates of one topic, with the same statements for any number of groups. */
  public void recordDuplicates(
      Handle handle, List<IncomingMessage> messages, String why, String difference) {
    String stored = Columns.error(handle, difference);
    write(
        handle,
        messages.stream().collect(Collectors.groupingBy(IncomingMessage::key)).values().stream()
            .map(ofGroup -> Entry.of(ofGroup, GroupEvent.DUPLICATE, why, 0, stored))
            .toList());
  }

  /** Records that a group was parked because of missing messages. */
  public void recordGap(Handle handle, GroupKey key, long missing) {
    write(
        handle,
        List.of(
            new Entry(
                key,
                GroupEvent.PARKED,
                Reason.GAP.label(),
                Optional.empty(),
                OptionalLong.of(missing),
                0,
                "",
                1)));
  }

  /** Keeps the fate of a dead letter whose inbox row a replay is about to replace. */
  public void keepFate(Handle handle, String consumerGroup, DedupKey key) {
    Query query = Columns.bindKey(handle.createQuery(GROUP_OF_FATE), consumerGroup, key);
    for (GroupKey group : MessageGroups.groups(query, consumerGroup)) {
      Columns.bindKey(Columns.bindGroup(handle.createUpdate(COPY_FATE), group), consumerGroup, key)
          .execute();
    }
  }

  /** Writes entries of different groups. */
  private static void write(Handle handle, List<Entry> entries) {
    Map<String, Entry> added = new HashMap<>();
    entries.forEach(entry -> added.put(entry.group().name(), entry));
    List<Newest> found =
        NEWEST
            .ofGroups(handle, entries.stream().map(Entry::group).toList())
            .map((row, _) -> {
              Entry entry = requireNonNull(added.get(row.getString("message_group")));
              return new Newest(
                  entry,
                  row.getLong("number"),
                  row.getLong("first_number"),
                  row.getInt("row_count"),
                  entry.repeats(row));
            })
            .list();
    try (PreparedBatch counts = handle.prepareBatch(COUNT)) {
      for (Newest newest : found) {
        GroupKey group = newest.entry().group();
        if (newest.isRepeated()) {
          added.remove(group.name());
          Columns.bind(counts, ROWS.columns(), newest.entry())
              .bind("number", newest.number())
              .add();
        } else if (newest.rows() == MAX_ROWS) {
          handle.createUpdate(DELETE).bind("number", newest.firstNumber()).execute();
        } else if (newest.rows() > MAX_ROWS) {
          Columns.bindGroup(handle.createUpdate(DELETE_OLDEST), group)
              .bind("most", MAX_ROWS - 1)
              .execute();
        }
      }
      counts.execute();
    }
    ROWS.insert(handle, Dialect.of(handle), List.copyOf(added.values()));
  }
}
