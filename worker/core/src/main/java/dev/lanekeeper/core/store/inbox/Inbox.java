package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.message.KeyAlias;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.KeyLookup;
import dev.lanekeeper.core.store.sql.RowSet;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The inbox: one row per consumer group and dedup key whose fate is final (worker/design.md, G1).
 * Rows are written in the same transaction as the handler's changes, or as the decision not to
 * apply the message. Stateless and thread-safe.
 */
public final class Inbox {

  private static final String FIND =
      """
      select topic, source, event_id, type, message_id, fingerprint, fate, result,
             json_fingerprint, body
        from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  private static final String FIND_BY_SEQUENCE =
      """
      select topic, source, event_id, type, message_id, fingerprint, fate, result,
             json_fingerprint, body
        from inbox
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and sequence = :sequence
       order by settled_at
       fetch first 1 row only
      """;

  static final String SETTLE =
      """
      insert into inbox
        (consumer_group, source, event_id, type, topic, message_group, sequence, fingerprint,
         fate, attempts, received_at, settled_at, message_id, delivery_attempt, body, attempt_id,
         json_fingerprint, message_keys, queue_name, queue_offset)
      values
        (:consumer_group, :source, :event_id, :type, :topic, :message_group, :sequence,
         :fingerprint, :fate, :attempts,
         coalesce(
           cast(:held_received_at as timestamp with time zone),
           current_timestamp - cast(:received_at as double precision) * interval '1' second),
         current_timestamp, :message_id, :delivery_attempt, :body, :attempt_id, :json_fingerprint,
         :message_keys, :queue_name, :queue_offset)
      """;

  private static final RowSet<IncomingMessage> APPLIED =
      new RowSet<>(
          "inbox",
          Columns.INBOX,
          Map.of("fate", "'applied'", "attempts", "1", "settled_at", "current_timestamp"));

  private static final KeyLookup FIND_ALL =
      new KeyLookup(
          """
          select topic, source, event_id, type, message_id, fingerprint, fate, result, json_fingerprint,
                 body, attempt_id from inbox
           where consumer_group = :consumer_group and source = :source and event_id in (<keys>)
          """);

  private static final String SKIP_GAP =
      """
      insert into inbox
        (consumer_group, source, event_id, topic, message_group, sequence, fingerprint,
         fate, attempts, received_at, settled_at, message_id, delivery_attempt)
      values
        (:consumer_group, :source, :event_id, :topic, :message_group, :sequence, '',
         'rejected', 0, current_timestamp, current_timestamp, '', 0)
      on conflict do nothing
      """;

  private static final String SETTLE_DEAD =
      """
      insert into inbox
        (consumer_group, source, event_id, type, topic, message_group, sequence, fingerprint,
         fate, attempts, received_at, settled_at, message_id, delivery_attempt, body)
      select consumer_group, source, event_id, type, topic, message_group,
             coalesce(sequence, rising_sequence), fingerprint,
             :fate, attempts, received_at, current_timestamp, message_id,
             delivery_attempt, body
        from held_message
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and position = :position
      on conflict do nothing
      """;

  private static final String DELETE =
      """
      delete from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  private static final String WRITTEN_BY_ATTEMPT =
      """
        from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
         and attempt_id = :attempt_id
      """;

  private static final String ANY_APPLIED_SINCE =
      """
      select 1 from inbox
       where consumer_group = :consumer_group and fate = 'applied' and settled_at > :since
       fetch first 1 row only
      """;

  private static final String STORE_RESULT =
      """
      update inbox
         set result = :result
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  public Optional<KnownMessage> find(Handle handle, String consumerGroup, DedupKey dedupKey) {
    return Columns.bindKey(handle.createQuery(FIND), consumerGroup, dedupKey)
        .map((row, _) -> KnownMessage.settled(row))
        .findOne();
  }

  /** Finds the row of a message, also {@linkplain #findUnderOtherKeys under another key}. */
  public Optional<KnownMessage> find(Handle handle, IncomingMessage incoming) {
    Message message = incoming.message();
    return find(handle, message.consumerGroup(), message.dedupKey())
        .or(() -> findUnderOtherKeys(handle, List.of(incoming)).values().stream().findAny());
  }

  public Optional<KnownMessage> findBySequence(Handle handle, GroupKey key, long sequence) {
    return Columns.bindGroup(handle.createQuery(FIND_BY_SEQUENCE), key)
        .bind("sequence", sequence)
        .map((row, _) -> KnownMessage.settled(row))
        .findOne();
  }

  /**
   * Records a fate. The caller holds the lock on the group's row and knows that the message has no
   * inbox row.
   */
  public void settle(Handle handle, IncomingMessage incoming, Fate fate, int attempts) {
    Columns.bind(handle.createUpdate(SETTLE), incoming, attempts)
        .bind("fate", fate.label())
        .execute();
  }

  /** Records delivered messages as applied at their first attempt. */
  RowSet.Inserted<IncomingMessage> applyAll(
      Handle handle, Dialect dialect, List<IncomingMessage> messages) {
    return APPLIED.insert(handle, dialect, messages);
  }

  /**
   * Returns the rows with the dedup keys of messages, except those that these attempts have
   * written.
   */
  public Map<DedupKey, KnownMessage> findAll(Handle handle, List<IncomingMessage> messages) {
    return findAll(handle, messages, it -> Optional.of(it.dedupKey()));
  }

  private Map<DedupKey, KnownMessage> findAll(
      Handle handle,
      List<IncomingMessage> messages,
      Function<IncomingMessage, Optional<DedupKey>> keyOf) {
    Map<DedupKey, Long> attemptIds = new HashMap<>();
    messages.forEach(it -> keyOf.apply(it).ifPresent(key -> attemptIds.put(key, it.attemptId())));
    Map<DedupKey, KnownMessage> known = new HashMap<>();
    attemptIds.keySet().stream()
        .collect(Collectors.groupingBy(DedupKey::source))
        .forEach((source, keys) ->
            FIND_ALL
                .of(handle, keys.stream().map(DedupKey::id).toList())
                .bind("consumer_group", messages.getFirst().message().consumerGroup())
                .bind("source", source)
                .reduceResultSet(
                    known,
                    (found, row, _) -> {
                      DedupKey key = new DedupKey(source, row.getString("event_id"));
                      Long attemptId = attemptIds.get(key);
                      if (attemptId != null && attemptId != row.getLong("attempt_id")) {
                        found.put(key, KnownMessage.settled(row));
                      }
                      return found;
                    }));
    return known;
  }

  /**
   * Finds the rows that have the events of messages under their {@link KeyAlias}, or under the same
   * RocketMQ keys in another order. Runs no query for messages that can have neither. The caller
   * holds the locks on the groups' rows.
   *
   * @return the rows by the messages' own dedup keys
   */
  public Map<DedupKey, KnownMessage> findUnderOtherKeys(
      Handle handle, List<IncomingMessage> messages) {
    Map<DedupKey, KnownMessage> byAlias = findAll(handle, messages, Inbox::aliasOf);
    Map<DedupKey, KnownMessage> found = new HashMap<>();
    for (IncomingMessage incoming : messages) {
      Message message = incoming.message();
      KeyOrderSearch.find(handle, incoming)
          .flatMap(other -> find(handle, message.consumerGroup(), other))
          .or(() -> aliasOf(incoming).map(byAlias::get).filter(row -> row.hasAliasOf(incoming)))
          .ifPresent(row -> found.put(message.dedupKey(), row));
    }
    return found;
  }

  private static Optional<DedupKey> aliasOf(IncomingMessage message) {
    return message.decoded().alias().map(KeyAlias::dedupKey);
  }

  /**
   * Records that a group skipped a missing sequence number. If that message arrives later, it
   * becomes a dead letter instead of being treated as a duplicate.
   */
  public void skipGap(Handle handle, GroupKey key, long sequence) {
    Columns.bindGroup(handle.createUpdate(SKIP_GAP), key)
        .bind("source", KnownMessage.SKIPPED_GAP)
        .bind("event_id", key.topic() + "/" + key.name() + "/" + sequence)
        .bind("sequence", sequence)
        .execute();
  }

  /** Records the fate of a held message that becomes a dead letter. */
  public void settleDead(Handle handle, GroupKey key, long position, Fate fate) {
    Columns.bindGroup(handle.createUpdate(SETTLE_DEAD), key)
        .bind("position", position)
        .bind("fate", fate.label())
        .execute();
  }

  /**
   * Deletes the row of a dead letter that is about to be applied. It is not updated, because the
   * insertion order of rows shows the order in which messages were applied.
   */
  public void delete(Handle handle, String consumerGroup, DedupKey dedupKey) {
    Columns.bindKey(handle.createUpdate(DELETE), consumerGroup, dedupKey).execute();
  }

  /** Stores the handler's result, which the handler receives when a duplicate arrives. */
  public void storeResult(Handle handle, Message message, String result) {
    Columns.bindKey(handle.createUpdate(STORE_RESULT), message.consumerGroup(), message.dedupKey())
        .bind("result", result)
        .execute();
  }

  /** Returns whether the consumer group has applied a message recently, by the database's clock. */
  public boolean hasAppliedWithin(Handle handle, String consumerGroup, Duration time) {
    return handle
        .createQuery(ANY_APPLIED_SINCE)
        .bind("consumer_group", consumerGroup)
        .bind("since", Timestamp.from(Dialect.of(handle).now(handle).minus(time)))
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  /** Returns whether the inbox contains a row that the given attempt wrote. */
  public boolean hasRowOf(Handle handle, IncomingMessage attempt) {
    return Columns.bindAttempt(handle.createQuery("select count(*)" + WRITTEN_BY_ATTEMPT), attempt)
            .mapTo(Long.class)
            .one()
        > 0;
  }

  /** Deletes the inbox row that the given attempt wrote, and returns whether it existed. */
  public boolean deleteRowOf(Handle handle, IncomingMessage attempt) {
    return Columns.bindAttempt(handle.createUpdate("delete" + WRITTEN_BY_ATTEMPT), attempt)
            .execute()
        > 0;
  }
}
