package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.consumer.ConsumerGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.inbox.Fate;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * The queries of a message search in one consumer group. Each reads the inbox through an index, so
 * its cost does not grow with the table. Takes no locks. Not thread-safe.
 */
public record MessageLookups(Handle handle, String consumerGroup, int maxRows) {
  private static final String INBOX =
      """
      select 'inbox' as stored_in, consumer_group, topic, message_group, message_group as name,
             coalesce(settlement, 0) as position, source, event_id, event_id as id, fate as state,
             coalesce(type, '') as known_type, coalesce(message_keys, '') as known_keys, sequence, message_keys, message_id, attempts, received_at, settled_at as stored_at
        from inbox
       where consumer_group = :consumer_group and source <> 'lanekeeper:skipped-gap'
      """;

  private static final String HELD =
      """
      select 'held' as stored_in, consumer_group, topic, message_group, message_group as name,
             position, source, event_id, event_id as id,
             case when why = 'replaced' then why else status end as state,
             coalesce(type, '') as known_type, coalesce(message_keys, '') as known_keys, coalesce(sequence, rising_sequence) as sequence, message_keys, message_id, attempts,
             received_at, held_at as stored_at
        from held_message
       where consumer_group = :consumer_group
      """;

  /** Deferred messages are stored undecoded, so they have neither a type nor a sequence number. */
  private static final String DEFERRED =
      """
      select 'deferred' as stored_in, consumer_group, topic, message_group as name, position,
             source, event_id as id, 'deferred' as state, '' as known_type, null as sequence,
             coalesce(message_keys, '') as known_keys, message_id,
             coalesce((select started from attempt tried
                        where tried.consumer_group = waiting.consumer_group
                          and tried.source = waiting.source and tried.event_id = waiting.event_id),
                      0) as attempts,
             received_at, received_at as stored_at
        from deferred_message waiting
       where consumer_group = :consumer_group
      """;

  private static final String HAS_DEDUP_KEY = " and source = :source and event_id = :event_id";

  /**
   * Matches the search text against the group, the ids, and each of the space-separated RocketMQ
   * keys.
   */
  private static final String MATCHES_TEXT =
      """
         and (message_group = :text or event_id = :text or message_id = :text
              or position(:spaced_text in concat(' ', coalesce(message_keys, event_id), ' ')) > 0)
      """;

  private static final String FIRST_ROWS = " fetch first :max_rows rows only";
  private static final String NEWEST_ROWS = " order by stored_at desc, position desc" + FIRST_ROWS;

  /**
   * Restricts inbox rows to a fate and a period. The fate is inlined as a literal, so that
   * PostgreSQL can use its partial indexes on {@code settled_at}.
   */
  private static final String SETTLED_IN_RANGE =
      " and fate = <fate> and settled_at > :after and settled_at <= :until\n";

  private static final String IN_GROUP = " and topic = :topic and message_group = :text\n";

  /**
   * Searches the held messages. Their timestamps are not indexed, so the query limits the number of
   * rows that it scans.
   */
  private static final String AMONG_HELD =
      "select * from ("
          + HELD
          + """
           fetch first :scanned rows only) scanned
           where stored_at > :after and stored_at <= :until
          """
          + MATCHES_TEXT
          + NEWEST_ROWS;

  private static final String NTH_HELD =
      """
      select 1 from held_message
       where consumer_group = :consumer_group
      offset :skipped rows fetch first 1 row only
      """;

  private static final String NTH_NEWEST =
      "select settled_at from inbox where consumer_group = :consumer_group"
          + SETTLED_IN_RANGE
          + " order by settled_at desc offset :skipped rows fetch first 1 row only";

  /**
   * Selects the newest inbox rows of a group. Sorts only the 2,000 rows with the highest sequence
   * numbers by time, because a group can have millions of rows.
   */
  private static final String OF_GROUP =
      "select * from ("
          + INBOX
          + IN_GROUP
          + """
           order by sequence desc
           fetch first 2000 rows only) latest
          """
          + NEWEST_ROWS;

  private static final String INBOX_CONTENT =
      """
      select body, result, null as last_error from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  private static final String HELD_CONTENT =
      "select body, null as result, last_error from held_message\n" + HeldMessages.AT_POSITION;

  private static final String DEFERRED_CONTENT =
      """
      select body, null as result,
             (select last_error from attempt tried
               where tried.consumer_group = waiting.consumer_group
                 and tried.source = waiting.source and tried.event_id = waiting.event_id) as last_error
        from deferred_message waiting
      """
          + HeldMessages.AT_POSITION;

  /**
   * The fates whose messages are stored only in the inbox. Messages with other fates also have a
   * row among the held messages.
   */
  private static final List<Fate> INBOX_ONLY_FATES =
      List.of(Fate.APPLIED, Fate.IGNORED, Fate.STALE);

  /** A period that excludes its start and includes its end. Immutable. */
  public record TimeRange(Instant after, Instant until) {
    public boolean contains(Instant time) {
      return time.isAfter(after) && !time.isAfter(until);
    }
  }

  /** Returns all stored copies of an event. */
  public List<FoundMessage> byDedupKey(DedupKey key) {
    List<FoundMessage> found = new ArrayList<>();
    // Messages pass through the tables in this order, so one that moves meanwhile is not missed.
    for (String select : List.of(DEFERRED, HELD, INBOX)) {
      Query query = query(select + HAS_DEDUP_KEY + FIRST_ROWS);
      found.addAll(list(Columns.bindKey(query, consumerGroup, key)));
    }
    return found;
  }

  /** Returns the messages whose group name or extracted dedup key equals the search text. */
  public List<FoundMessage> byGroupOrKeyRule(String text) {
    List<FoundMessage> found = new ArrayList<>();
    for (String topic : new ConsumerGroups().topics(handle, consumerGroup)) {
      found.addAll(list(query(OF_GROUP, text).bind("topic", topic)));
      found.addAll(list(query(HELD + IN_GROUP + NEWEST_ROWS, text).bind("topic", topic)));
      // A dedup key that was extracted by --dedup-key has the topic as its source.
      found.addAll(byDedupKey(new DedupKey(topic, text)));
    }
    return found;
  }

  /**
   * Returns the inbox rows that match the search text in the column of the given {@link
   * SearchIndex}.
   */
  public List<FoundMessage> byIndex(SearchIndex index, String text) {
    // RocketMQ keys are stored as a space-separated list, and "!" follows the space in byte order.
    // The range from text to text + "!" therefore also covers lists whose first key is the text.
    return list(
        query(INBOX + " and " + index.condition() + FIRST_ROWS, text)
            .bind("after_text", text + "!"));
  }

  /** Searches at most {@code scanned} held messages and dead letters for the text. */
  public List<FoundMessage> held(String text, TimeRange range, int scanned) {
    return list(bind(query(AMONG_HELD, text), range).bind("scanned", scanned));
  }

  /**
   * Searches all deferred messages for the text. The scan needs no limit, because workers defer
   * only a limited number of messages.
   */
  public List<FoundMessage> deferred(String text, TimeRange range) {
    return list(
        bind(
            query(DEFERRED + " and received_at <= :until" + MATCHES_TEXT + NEWEST_ROWS, text),
            range));
  }

  /** Returns whether the number of held messages and dead letters exceeds {@code messages}. */
  public boolean holdsMoreThan(int messages) {
    return query(NTH_HELD).bind("skipped", messages).mapTo(Integer.class).findOne().isPresent();
  }

  /** Searches the messages that were recorded in the inbox during the given period for the text. */
  public List<FoundMessage> settled(String text, TimeRange range) {
    String sql = INBOX + SETTLED_IN_RANGE + MATCHES_TEXT + NEWEST_ROWS;
    return INBOX_ONLY_FATES.stream()
        .flatMap(fate -> list(bind(query(sql, text), range, fate)).stream())
        .toList();
  }

  /**
   * Shortens a period by moving its start forward, until it contains at most {@code messages} inbox
   * rows of each fate.
   */
  public TimeRange narrow(TimeRange range, int messages) {
    TimeRange narrowed = range;
    for (Fate fate : INBOX_ONLY_FATES) {
      narrowed =
          bind(query(NTH_NEWEST), narrowed, fate)
              .bind("skipped", messages)
              .map((row, _) -> new TimeRange(row.getTimestamp(1).toInstant(), range.until()))
              .findOne()
              .orElse(narrowed);
    }
    return narrowed;
  }

  /** Reads the content of a message. Returns empty if its row was removed after the search. */
  public static Optional<FoundMessage.Content> content(Handle handle, FoundMessage message) {
    Query query =
        switch (message.table()) {
          case INBOX -> inboxQuery(handle, message.group().consumerGroup(), message.dedupKey());
          case HELD -> atPosition(handle.createQuery(HELD_CONTENT), message);
          case DEFERRED -> atPosition(handle.createQuery(DEFERRED_CONTENT), message);
        };
    return Rows.of(query, FoundMessage.Content.class)
        .findOne()
        .map(content ->
            new FoundMessage.Content(
                content.payload(),
                content.result(),
                HeldStatus.errorOf(message.state(), content.error())));
  }

  /** Reads the content of an inbox row. */
  public static Optional<FoundMessage.Content> inboxContent(
      Handle handle, String consumerGroup, DedupKey key) {
    return Rows.of(inboxQuery(handle, consumerGroup, key), FoundMessage.Content.class).findOne();
  }

  private static Query inboxQuery(Handle handle, String consumerGroup, DedupKey key) {
    return Columns.bindKey(handle.createQuery(INBOX_CONTENT), consumerGroup, key);
  }

  private static Query atPosition(Query query, FoundMessage message) {
    return Columns.bindGroup(query, message.group()).bind("position", message.position());
  }

  private Query query(String sql) {
    return handle.createQuery(sql).bind("consumer_group", consumerGroup).bind("max_rows", maxRows);
  }

  private Query query(String sql, String text) {
    return query(sql).bind("text", text).bind("spaced_text", " " + text + " ");
  }

  private static Query bind(Query query, TimeRange range) {
    return query
        .bind("after", Timestamp.from(range.after()))
        .bind("until", Timestamp.from(range.until()));
  }

  private static Query bind(Query query, TimeRange range, Fate fate) {
    return bind(query, range).define("fate", "'" + fate.label() + "'");
  }

  private static List<FoundMessage> list(Query query) {
    return Rows.of(query, FoundMessage.class).list();
  }
}
