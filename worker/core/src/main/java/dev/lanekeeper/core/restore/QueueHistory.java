package dev.lanekeeper.core.restore;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.effect.CallClaims;
import dev.lanekeeper.core.store.inbox.Attempts;
import dev.lanekeeper.core.store.sql.Dialect;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * What the database knows about the queues that pull mode reads. A reader compares it with the
 * broker, and reports here what the broker has lost or deleted (ops/adr/0015). Methods throw a
 * {@code JdbiException} while the database is unavailable. Thread-safe.
 */
public record QueueHistory(Jdbi jdbi, LossGuard guard, Decoder decoder, ConsumerListener listener) {
  private static final String SELECT =
      """
      select queue_offset, stored_at
        from queue_bookmark
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
      """;

  private static final String INSERT =
      """
      insert into queue_bookmark
        (consumer_group, topic, queue_name, queue_offset, stored_at)
      values
        (:consumer_group, :topic, :queue_name, :queue_offset, :stored_at)
      on conflict do nothing
      """;

  private static final String UPDATE =
      """
      update queue_bookmark
         set queue_offset = :queue_offset, stored_at = :stored_at
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
      """;

  private static final String MARK_TAKEOVER =
      """
      update queue_bookmark
         set takeover_offset = queue_offset, takeover_stored_at = stored_at
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
      """;

  private static final String SELECT_TAKEOVER =
      """
      select takeover_offset as queue_offset, takeover_stored_at as stored_at
        from queue_bookmark
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
         and takeover_offset is not null
      """;

  private static final String DELETE =
      """
      delete from queue_bookmark
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
      """;

  /** Returns the last message of a queue that a worker is known to have finished. */
  public Optional<Bookmark> bookmark(String queue) {
    return jdbi.withHandle(
        handle -> Rows.of(bind(handle.createQuery(SELECT), queue), Bookmark.class).findOne());
  }

  /** Returns whether a worker may still be in a call for a queue that it has lost. */
  public boolean hasSlowCall() {
    return jdbi.withHandle(
        handle -> CallClaims.hasSlowCall(handle, guard.settings().consumerGroup()));
  }

  /** Returns whether a worker may have left a failed message in a queue. */
  public boolean hasFailedMessage() {
    return jdbi.withHandle(
        handle -> Attempts.hasFailureInBroker(handle, guard.settings().consumerGroup()));
  }

  /** Stores the bookmarks of queues. Call this before the broker gets the offsets after them. */
  public void save(Map<String, Bookmark> bookmarks) {
    jdbi.useTransaction(handle -> save(handle, bookmarks));
  }

  private void save(Handle handle, Map<String, Bookmark> bookmarks) {
    int[] updated = write(handle, UPDATE, bookmarks);
    if (Arrays.stream(updated).anyMatch(rows -> rows != 1)) {
      write(handle, INSERT, bookmarks);
    }
  }

  /** Returns the last message before workers last took the queue over from another consumer. */
  public Optional<Bookmark> takeover(String queue) {
    return jdbi.withHandle(handle ->
        Rows.of(bind(handle.createQuery(SELECT_TAKEOVER), queue), Bookmark.class).findOne());
  }

  /** Records the last message that a consumer without bookmarks has finished. */
  public void saveTakeover(String queue, Bookmark last) {
    jdbi.useTransaction(handle -> {
      save(handle, Map.of(queue, last));
      bind(handle.createUpdate(MARK_TAKEOVER), queue).execute();
    });
  }

  private int[] write(Handle handle, String sql, Map<String, Bookmark> bookmarks) {
    try (PreparedBatch batch = handle.prepareBatch(sql)) {
      new TreeMap<>(bookmarks)
          .forEach((queue, bookmark) ->
              bind(batch, queue)
                  .bind("queue_offset", bookmark.queueOffset())
                  .bind("stored_at", Timestamp.from(bookmark.storedAt()))
                  .add());
      return batch.execute();
    }
  }

  /**
   * Returns whether the inbox certainly has this message, at the offset at which the broker has it
   * now. A large body is not parsed, because a crash would use no attempt here.
   */
  public boolean isRecorded(RawMessage message) {
    if (message.body().length > BodyLimits.harmless()) {
      return false;
    }
    DedupKey key = decoder.decode(decoder.grouped(message)).message().dedupKey();
    return jdbi.withHandle(
        handle -> guard.settings().settledOffsets().isInInbox(handle, key, message));
  }

  /**
   * Records and reports that the broker has lost the end of a queue. Call this after the broker has
   * the offset at which the queue continues, because it deletes the evidence.
   *
   * @param reached the offset that the consumer group had reached
   * @param isRecreated whether none of the queue's earlier messages is left
   */
  public void truncated(QueueOffset next, long reached, boolean isRecreated) {
    jdbi.useTransaction(handle -> {
      guard.settings().checkpoints().reuseOffsets(handle, next);
      bind(handle.createUpdate(DELETE), next.queue()).execute();
    });
    guard.expectations().forget(next.queue());
    listener.queueTruncated(next, reached);
    if (isRecreated) {
      listener.topicRecreated(Audit.broker(next.queue()));
    }
  }

  /**
   * Pauses the consumer group if the broker has deleted messages that no worker has read. An audit
   * cannot tell them from the messages that a filter has left out.
   *
   * @param next the first offset that the reader does not know to be finished
   * @param first the offset of the first message that the broker still has
   */
  public void expired(QueueOffset next, long first) {
    LossSettings settings = guard.settings();
    jdbi.useTransaction(handle -> {
      settings.checkpoints().lock(handle);
      Checkpoints.Checkpoint checkpoint = settings.checkpoints().read(handle).get(next.queue());
      // Without a checkpoint, the messages are from before the time of the workers.
      if (checkpoint != null && Math.max(next.offset(), checkpoint.nextOffset()) < first) {
        String evidence =
            "queue "
                + next.queue()
                + " had reached offset "
                + next.offset()
                + ", but now begins at "
                + first;
        LossWatch.recordAndPause(
            handle,
            settings,
            new CommitLoss(
                settings.topic(),
                LossCause.EXPIRED,
                evidence,
                Dialect.of(handle).now(handle),
                checkpoint.sentAt()));
      }
    });
    guard.requestAudit();
  }

  private <S extends SqlStatement<S>> S bind(S statement, String queue) {
    return statement
        .bind("consumer_group", guard.settings().consumerGroup())
        .bind("topic", guard.settings().topic())
        .bind("queue_name", queue);
  }
}
