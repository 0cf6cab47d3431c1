package dev.lanekeeper.core.restore;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import dev.lanekeeper.core.store.retention.Retention;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Reads and writes the checkpoints of one consumer group and topic. Thread-safe.
 *
 * <p>The transaction that stores a message's result also records its queue offset. A queue's
 * <em>checkpoint</em> is the offset below which the database has the results of all messages. If an
 * offset beyond it is acknowledged but not recorded, the database has lost commits, for example in
 * a restore or a failover. A <em>rewind</em> repairs such a loss: it resets the broker's offsets to
 * the checkpoints, so that the messages are delivered again.
 *
 * <p>Tag filters, other consumers and unordered deliveries advance the broker's offset without such
 * records. While these <em>gaps</em> occur, a missing record does not prove a loss, and the
 * checkpoints are not <em>exact</em>.
 */
public record Checkpoints(String consumerGroup, String topic) {

  /**
   * Selects the {@link TopicState}. While a cause of gaps in the recorded offsets exists, workers
   * refresh a timestamp every few seconds: {@code gaps_at} for a tag filter or another consumer,
   * and {@code unordered_at} for unordered deliveries. The checkpoints were last compared with the
   * inbox at {@code scanned_at}. Gaps are assumed if either timestamp is at or after {@code
   * scanned_at - 30 s}.
   */
  private static final String SELECT_TOPIC =
      """
      select scanned_at, resolved_at, recreated_at, retention_seconds, start_from, gaps_at,
             coalesce(t.gaps_at >= t.scanned_at - interval '30' second, false)
             or exists (select 1
                          from queue_position p
                         where p.consumer_group = t.consumer_group and p.topic = t.topic
                           and p.unordered_at >= t.scanned_at - interval '30' second) as has_gaps
        from topic_checkpoint t
       where consumer_group = :consumer_group and topic = :topic
      """;

  private static final String INSERT_TOPIC =
      """
      insert into topic_checkpoint (consumer_group, topic, scanned_at, retention_seconds, start_from)
      values (:consumer_group, :topic, current_timestamp, :retention_seconds, :start_from)
      on conflict do nothing
      """;

  private static final String LOCK_TOPIC =
      """
      select topic
        from topic_checkpoint
       where consumer_group = :consumer_group and topic = :topic
         for update
      """;

  /** Matches no row, so it takes no lock. */
  private static final String EMPTY_WRITE =
      "delete from topic_checkpoint where consumer_group is null";

  private static final String MARK_SCANNED =
      """
      update topic_checkpoint
         set scanned_at = :scanned_at, retention_seconds = :retention_seconds
       where consumer_group = :consumer_group and topic = :topic
      """;

  private static final String MARK_GAPS =
      """
      update topic_checkpoint
         set gaps_at = current_timestamp
       where consumer_group = :consumer_group and topic = :topic
      """;

  private static final String START_FROM_CURRENT =
      """
      update topic_checkpoint
         set start_from = 'current'
       where consumer_group = :consumer_group and topic = :topic and start_from = 'first'
      """;

  private static final String MARK_RESOLVED =
      """
      update topic_checkpoint
         set resolved_at = current_timestamp
       where consumer_group = :consumer_group and topic = :topic
      """;

  private static final String MARK_RECREATED =
      """
      update topic_checkpoint set resolved_at = current_timestamp, recreated_at = current_timestamp
       where consumer_group = :consumer_group and topic = :topic
      """;

  private static final String DELETE_QUEUE =
      """
      delete from queue_checkpoint
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
      """;

  private static final String SELECT_QUEUES =
      """
      select queue_name, next_offset, exact, sent_at, advanced_at, reused_from, reused_at,
             start_offset
        from queue_checkpoint
       where consumer_group = :consumer_group and topic = :topic
      """;

  private static final String INSERT_QUEUE =
      """
      insert into queue_checkpoint
        (consumer_group, topic, queue_name, next_offset, exact, sent_at, advanced_at,
         reused_from, reused_at, start_offset)
      values
        (:consumer_group, :topic, :queue_name, :next_offset, :exact, :sent_at, :advanced_at,
         :reused_from, :reused_at, :start_offset)
      """;

  private static final String UPDATE_QUEUE =
      """
      update queue_checkpoint
         set next_offset = :next_offset, exact = :exact, sent_at = :sent_at,
             advanced_at = :advanced_at
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
      """;

  private static final String REUSE_OFFSETS =
      """
      update queue_checkpoint
         set next_offset = least(next_offset, :reused_from), reused_from = :reused_from,
             reused_at = current_timestamp,
             start_offset = case when start_offset > :reused_from then :reused_from
                                 else start_offset end
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
      """;

  private static final String MARK_INEXACT =
      """
      update queue_checkpoint
         set exact = false
       where consumer_group = :consumer_group and topic = :topic
      """;

  /**
   * Selects the offsets that version 0.2.0 has stored, which are the fallback for queues without a
   * checkpoint. They cannot become checkpoints, because they lack a safe {@code sent_at}.
   */
  private static final String SELECT_PROGRESS =
      """
      select broker, queue, next_offset
        from queue_progress
       where consumer_group = :consumer_group and topic = :topic
      """;

  /**
   * The checkpoint of one queue.
   *
   * @param nextOffset the offset below which the database has the results of all messages
   * @param exact whether every later offset is recorded before it is acknowledged
   * @param sentAt a time before the broker stored the message at {@code nextOffset}
   * @param reuse the last time that the broker lost the end of the queue, or all of it
   * @param startOffset where the inbox begins; empty if {@link InboxStart} must estimate that
   */
  record Checkpoint(
      long nextOffset,
      boolean exact,
      Instant sentAt,
      Instant advancedAt,
      Optional<Reuse> reuse,
      Optional<Long> startOffset) {

    /** Returns the checkpoint of a queue that must be received from its first message. */
    static Checkpoint atStart(long first, Instant sentAt, Instant now, Optional<Reuse> reuse) {
      return new Checkpoint(first, true, sentAt, now, reuse, Optional.of(0L));
    }
  }

  /** Records from before {@code at} do not count for the offsets that begin with {@code from}. */
  record Reuse(long from, Instant at) {}

  private record QueueRow(
      String queueName,
      long nextOffset,
      boolean exact,
      Instant sentAt,
      Instant advancedAt,
      Optional<Long> reusedFrom,
      Optional<Instant> reusedAt,
      Optional<Long> startOffset) {
    Checkpoint checkpoint() {
      return new Checkpoint(
          nextOffset,
          exact,
          sentAt,
          advancedAt,
          reusedAt.map(at -> new Reuse(reusedFrom.orElseThrow(), at)),
          startOffset);
    }
  }

  /**
   * The state that is common to all checkpoints of a topic.
   *
   * @param scannedAt when the checkpoints were last compared with the inbox
   * @param resolvedAt when a loss of commits was last repaired by a rewind or accepted by an
   *     operator; {@link Instant#EPOCH} if never
   * @param recreatedAt when workers last found that the topic was created again; {@link
   *     Instant#EPOCH} if never
   * @param hasGaps whether a tag filter, another consumer or an unordered delivery may have left
   *     acknowledged offsets unrecorded since {@code scannedAt}
   * @param inboxRetention how long the workers keep inbox rows; empty if they never delete them
   * @param start where the consumer group has begun; empty if an older version has begun it
   * @param hadGaps whether a worker has ever reported a filter or another consumer
   */
  public record TopicState(
      Instant scannedAt,
      Instant resolvedAt,
      Instant recreatedAt,
      boolean hasGaps,
      Optional<Duration> inboxRetention,
      Optional<StartFrom> start,
      boolean hadGaps) {

    /** Returns whether the consumer group has begun each queue at its first message. */
    public boolean isFromFirst() {
      return start.equals(Optional.of(StartFrom.FIRST));
    }

    /**
     * Returns whether audits have enforced {@link #isFromFirst}. A filter or another consumer hides
     * a later start.
     */
    boolean isCheckedFromFirst() {
      return isFromFirst() && !hadGaps;
    }

    /** Returns the reuse of all offsets by the topic that was last created again. */
    Optional<Reuse> recreation() {
      return recreatedAt.equals(Instant.EPOCH)
          ? Optional.empty()
          : Optional.of(new Reuse(0, recreatedAt));
    }
  }

  /** Returns the state of the topic's checkpoints; empty until a worker has recorded it. */
  public Optional<TopicState> state(Handle handle) {
    return Rows.of(bind(handle.createQuery(SELECT_TOPIC)), TopicRow.class)
        .findOne()
        .map(TopicRow::state);
  }

  private record TopicRow(
      Instant scannedAt,
      Optional<Instant> resolvedAt,
      Optional<Instant> recreatedAt,
      boolean hasGaps,
      Optional<Long> retentionSeconds,
      Optional<String> startFrom,
      Optional<Instant> gapsAt) {
    TopicState state() {
      return new TopicState(
          scannedAt,
          resolvedAt.orElse(Instant.EPOCH),
          recreatedAt.orElse(Instant.EPOCH),
          hasGaps,
          retentionSeconds.map(Duration::ofSeconds),
          Stream.of(StartFrom.values())
              .filter(start -> startFrom.equals(Optional.of(start.label())))
              .findFirst(),
          gapsAt.isPresent());
    }
  }

  /**
   * Returns the offset from which each queue must be delivered again if the database has lost
   * commits.
   */
  public Map<String, Long> recoveryPoint(Handle handle) {
    Map<String, Long> offsets = new TreeMap<>();
    bind(handle.createQuery(SELECT_PROGRESS))
        .map((row, _) ->
            new QueueOffset(
                row.getString("broker") + "/" + row.getInt("queue"), row.getLong("next_offset")))
        .forEach(progress -> offsets.put(progress.queue(), progress.offset()));
    read(handle).forEach((queue, checkpoint) -> offsets.put(queue, checkpoint.nextOffset()));
    return offsets;
  }

  /**
   * Marks the topic's loss of commits as resolved, and deletes its row in {@code commit_loss}. Call
   * this after the broker's offsets were reset. Workers see the new resolution time and discard
   * their {@link ExpectedCommits}, which still include the lost commits. If the reset did not go
   * back to a queue's checkpoint, the workers report a new loss.
   */
  public void resolveLoss(Handle handle) {
    create(handle, Optional.of(Retention.DEFAULT_INBOX));
    bind(handle.createUpdate(MARK_RESOLVED)).execute();
    new CommitLosses(consumerGroup).remove(handle, topic);
  }

  /**
   * Marks the topic's loss of commits as resolved although the lost messages are not redelivered.
   * All checkpoints become inexact, so that each restarts at the offset of its queue's next
   * delivery, and the missing offsets are not reported again. The topic's present queues without a
   * checkpoint also begin there.
   */
  public void acceptLoss(Handle handle) {
    resolveLoss(handle);
    bind(handle.createUpdate(MARK_INEXACT)).execute();
    startFromCurrent(handle);
    new AddedQueues(consumerGroup, topic).forget(handle);
  }

  void startFromCurrent(Handle handle) {
    bind(handle.createUpdate(START_FROM_CURRENT)).execute();
  }

  /**
   * Deletes the checkpoints and recorded offsets of queues whose topic was created again. As after
   * a resolved loss, workers then discard their {@link ExpectedCommits}. The caller holds the lock.
   */
  void restart(Handle handle, List<String> queues) {
    for (String queue : queues) {
      bind(handle.createUpdate(DELETE_QUEUE)).bind("queue_name", queue).execute();
      new SettledOffsets(consumerGroup, topic).deleteFrom(handle, new QueueOffset(queue, 0));
    }
    bind(handle.createUpdate(MARK_RECREATED)).execute();
    new AddedQueues(consumerGroup, topic).forget(handle);
  }

  /**
   * Moves a checkpoint back, because the offsets from the given one on can have other messages now.
   */
  void reuseOffsets(Handle handle, QueueOffset from) {
    lock(handle);
    bind(handle.createUpdate(REUSE_OFFSETS))
        .bind("queue_name", from.queue())
        .bind("reused_from", from.offset())
        .execute();
    new SettledOffsets(consumerGroup, topic).deleteFrom(handle, from);
  }

  void create(Handle handle, Optional<Duration> inboxRetention) {
    create(handle, inboxRetention, Optional.empty());
  }

  /** Creates the topic's row with its start. The first audit adds the retention. */
  void create(Handle handle, StartFrom start) {
    create(handle, Optional.empty(), Optional.of(start));
  }

  private void create(Handle handle, Optional<Duration> inboxRetention, Optional<StartFrom> start) {
    bind(handle.createUpdate(INSERT_TOPIC))
        .bind("start_from", start.map(StartFrom::label).orElse(null))
        .bind("retention_seconds", inboxRetention.map(Duration::toSeconds).orElse(null))
        .execute();
  }

  /**
   * Locks the checkpoints against other writers. Returns false if the topic has no row in {@code
   * topic_checkpoint}.
   */
  boolean lock(Handle handle) {
    return bind(handle.createQuery(LOCK_TOPIC)).mapTo(String.class).findOne().isPresent();
  }

  /** Throws the server's error if it refuses writes. Changes nothing. */
  void requireWritable(Handle handle) {
    handle.execute(EMPTY_WRITE);
  }

  void markScanned(Handle handle, Instant time, Optional<Duration> inboxRetention) {
    bind(handle.createUpdate(MARK_SCANNED))
        .bind("scanned_at", Timestamp.from(time))
        .bind("retention_seconds", inboxRetention.map(Duration::toSeconds).orElse(null))
        .execute();
  }

  void markGaps(Handle handle) {
    bind(handle.createUpdate(MARK_GAPS)).execute();
  }

  Map<String, Checkpoint> read(Handle handle) {
    return Rows.of(bind(handle.createQuery(SELECT_QUEUES)), QueueRow.class)
        .collectToMap(QueueRow::queueName, QueueRow::checkpoint);
  }

  /** Writes the checkpoints that differ from the stored ones. The caller holds the lock. */
  void write(Handle handle, Map<String, Checkpoint> stored, Map<String, Checkpoint> current) {
    try (PreparedBatch inserts = handle.prepareBatch(INSERT_QUEUE);
        PreparedBatch updates = handle.prepareBatch(UPDATE_QUEUE)) {
      current.forEach((queue, checkpoint) -> {
        if (!stored.containsKey(queue)) {
          Optional<Reuse> reuse = checkpoint.reuse();
          bind(inserts, queue, checkpoint)
              .bind("reused_from", reuse.map(Reuse::from).orElse(null))
              .bind("reused_at", reuse.map(Reuse::at).map(Timestamp::from).orElse(null))
              .bind("start_offset", checkpoint.startOffset().orElse(null))
              .add();
        } else if (!checkpoint.equals(stored.get(queue))) {
          bind(updates, queue, checkpoint).add();
        }
      });
      inserts.execute();
      updates.execute();
    }
  }

  private PreparedBatch bind(PreparedBatch batch, String queue, Checkpoint checkpoint) {
    return bind(batch)
        .bind("queue_name", queue)
        .bind("next_offset", checkpoint.nextOffset())
        .bind("exact", checkpoint.exact())
        .bind("sent_at", Timestamp.from(checkpoint.sentAt()))
        .bind("advanced_at", Timestamp.from(checkpoint.advancedAt()));
  }

  private <S extends SqlStatement<S>> S bind(S statement) {
    return statement.bind("consumer_group", consumerGroup).bind("topic", topic);
  }
}
