package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.message.KeyAlias;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.DigestId;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.KeyLookup;
import dev.lanekeeper.core.store.sql.RowSet;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * The inbox: one row per consumer group and dedup key whose fate is final (worker/design.md, G1).
 * Rows are written in the same transaction as the handler's changes, or as the decision not to
 * apply the message. Searches by dedup key also find the {@link Digests} of expired rows. Stateless
 * and thread-safe.
 */
public final class Inbox {

  private static final Digests DIGESTS = new Digests();

  private static final String FIND_BY_SEQUENCE =
      """
      select topic, source, event_id, type, message_id, fingerprint, fate, result,
             json_fingerprint, body, message_group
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
                 body, message_group, attempt_id, 0 as id_high, 0 as id_low, 0 as fate_code,
                 0 as settled_minute, 0 as content_hash, 0 as json_hash, 0 as type_hash, 0 as hashed_as_bytes
            from inbox
           where consumer_group = :consumer_group and source = :source and event_id in (<keys>)
          """);

  /** One statement reads both tables, so it cannot miss an event that moves between them. */
  private static final String AND_DIGESTS =
      " union all select null, null, null, null, null, null, null, null, null, null, null, null, "
          + Digests.COLUMNS;

  /**
   * Selects the number of new rows, or -1 if a digest may exist. The function reads with a snapshot
   * of its own, and its argument needs the count, so that it runs after the inserts.
   */
  private static final String APPLY_ALL_UNLESS_KNOWN =
      """
      with inserted as (insert into %s (%s) %s on conflict do nothing returning 1)
      select case when has_inbox_digest(case when total >= 0 then ?::int8[] end) then -1 else total end
        from (select count(*) as total from inserted) counted
      """;

  private static final String KEY_OF_HELD =
      "select source, event_id from held_message\n" + HeldMessages.AT_POSITION;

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

  /** The group's lock does not keep a replay in another group from applying the event meanwhile. */
  private static final String DELETE =
      """
      delete from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
         and fate <> 'applied'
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

  private static final String STORE_ATTEMPTS =
      """
      update inbox
         set attempts = :attempts
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  public Optional<KnownMessage> find(Handle handle, String consumerGroup, DedupKey dedupKey) {
    return Optional.ofNullable(
        lookUp(handle, consumerGroup, Map.of(dedupKey, OptionalLong.empty())).get(dedupKey));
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

  /**
   * Records delivered messages as applied at their first attempt.
   *
   * @return empty if a row may have been written beside a digest. The caller must then roll back
   */
  Optional<RowSet.Inserted<IncomingMessage>> applyAll(
      Handle handle, Dialect dialect, List<IncomingMessage> messages) {
    if (dialect.bindsArrays() && !messages.isEmpty()) {
      int count =
          APPLIED.insertAndCount(
              handle, dialect, messages, APPLY_ALL_UNLESS_KNOWN, Columns.ID_HIGH);
      return count < 0 ? Optional.empty() : Optional.of(new RowSet.Inserted<>(count, List.of()));
    }
    RowSet.Inserted<IncomingMessage> inserted = APPLIED.insert(handle, dialect, messages);
    return DIGESTS.hasAny(handle, messages.subList(0, inserted.count()))
        ? Optional.empty()
        : Optional.of(inserted);
  }

  /**
   * Returns the rows and digests with the dedup keys of messages, except the rows that these
   * attempts have written.
   */
  public Map<DedupKey, KnownMessage> findAll(Handle handle, List<IncomingMessage> messages) {
    return findAll(handle, messages, it -> Optional.of(it.dedupKey()));
  }

  private Map<DedupKey, KnownMessage> findAll(
      Handle handle,
      List<IncomingMessage> messages,
      Function<IncomingMessage, Optional<DedupKey>> keyOf) {
    Map<String, Map<DedupKey, OptionalLong>> bySource = new HashMap<>();
    for (IncomingMessage message : messages) {
      keyOf
          .apply(message)
          .ifPresent(key ->
              bySource
                  .computeIfAbsent(key.source(), _ -> new HashMap<>())
                  .put(key, OptionalLong.of(message.attemptId())));
    }
    Map<DedupKey, KnownMessage> known = new HashMap<>();
    for (Map<DedupKey, OptionalLong> keys : bySource.values()) {
      known.putAll(lookUp(handle, messages.getFirst().message().consumerGroup(), keys));
    }
    return known;
  }

  /**
   * Finds the rows and digests of dedup keys that have the same source.
   *
   * @param keys each with the attempt whose row does not count
   */
  private static Map<DedupKey, KnownMessage> lookUp(
      Handle handle, String consumerGroup, Map<DedupKey, OptionalLong> keys) {
    Map<DigestId, DedupKey> byId = new HashMap<>();
    keys.keySet().forEach(key -> byId.put(DigestId.of(consumerGroup, key), key));
    Query query =
        FIND_ALL
            .of(
                handle,
                keys.keySet().stream().map(DedupKey::id).toList(),
                AND_DIGESTS + Digests.fromCandidates(handle))
            .bind("consumer_group", consumerGroup)
            .bind("source", keys.keySet().iterator().next().source());
    return Digests.bind(query, handle, List.copyOf(byId.keySet()))
        .reduceResultSet(
            new HashMap<>(),
            (found, row, _) -> {
              read(row, keys, byId)
                  .ifPresent(it -> found.merge(it.dedupKey(), it, Inbox::decisive));
              return found;
            });
  }

  private static Optional<KnownMessage> read(
      ResultSet row, Map<DedupKey, OptionalLong> keys, Map<DigestId, DedupKey> byId)
      throws SQLException {
    if (row.getString("fate") == null) {
      EventDigest digest = EventDigest.read(row);
      return Optional.ofNullable(byId.get(digest.id()))
          .map(key -> KnownMessage.expired(key, digest));
    }
    KnownMessage settled = KnownMessage.settled(row);
    OptionalLong ownAttempt = keys.get(settled.dedupKey());
    return ownAttempt == null || ownAttempt.equals(OptionalLong.of(row.getLong("attempt_id")))
        ? Optional.empty()
        : Optional.of(settled);
  }

  /** Chooses between a row and a digest of the same key. Neither may hide that it was applied. */
  private static KnownMessage decisive(KnownMessage one, KnownMessage other) {
    return one.fate() == Fate.APPLIED ? one : other;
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
          .or(() -> KeyOrderSearch.findDigest(handle, incoming))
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

  /** Records the fate of a held message that becomes a dead letter, unless its key has one. */
  public void settleDead(Handle handle, GroupKey key, long position, Fate fate) {
    DedupKey dedupKey =
        Columns.bindGroup(handle.createQuery(KEY_OF_HELD), key)
            .bind("position", position)
            .map((row, _) -> new DedupKey(row.getString("source"), row.getString("event_id")))
            .one();
    if (find(handle, key.consumerGroup(), dedupKey).isPresent()) {
      return;
    }
    Columns.bindGroup(handle.createUpdate(SETTLE_DEAD), key)
        .bind("position", position)
        .bind("fate", fate.label())
        .execute();
  }

  /**
   * Deletes the row or digest of a dead letter that is about to be applied. A row is not updated,
   * because the insertion order of rows shows the order in which messages were applied.
   */
  public void delete(Handle handle, String consumerGroup, DedupKey dedupKey) {
    Columns.bindKey(handle.createUpdate(DELETE), consumerGroup, dedupKey).execute();
    DIGESTS.delete(handle, DigestId.of(consumerGroup, dedupKey));
  }

  /** Stores the handler's result, which the handler receives when a duplicate arrives. */
  public void storeResult(Handle handle, Message message, String result) {
    Columns.bindKey(handle.createUpdate(STORE_RESULT), message.consumerGroup(), message.dedupKey())
        .bind("result", result)
        .execute();
  }

  /** Corrects the row of a batch's message that has had earlier attempts. */
  public void storeAttempts(Handle handle, Message message, int attempts) {
    Columns.bindKey(
            handle.createUpdate(STORE_ATTEMPTS), message.consumerGroup(), message.dedupKey())
        .bind("attempts", attempts)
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
