package dev.lanekeeper.core.store.consumer;

import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;

/**
 * Reads and writes a consumer group's rows in {@code commit_loss}. Each row records that the
 * database has lost committed transactions of a topic, for example in a restore. Thread-safe.
 */
public record CommitLosses(String consumerGroup) {

  private static final String SELECT =
      """
      select topic, cause, evidence, detected_at, reset_to
        from commit_loss
       where consumer_group = :consumer_group
       order by topic
      """;

  private static final String INSERT =
      """
      insert into commit_loss (consumer_group, topic, cause, evidence, detected_at, reset_to)
      values (:consumer_group, :topic, :cause, :evidence, :detected_at, :reset_to)
      on conflict do nothing
      """;

  private static final String CONFIRM =
      """
      update commit_loss
         set cause = :cause, evidence = :evidence
       where consumer_group = :consumer_group and topic = :topic
         and cause in ('skipped', 'unknown', 'added_queue', 'unknown_start')
      """;

  private static final String DELETE =
      """
      delete from commit_loss
       where consumer_group = :consumer_group and topic = :topic
      """;

  /** Returns the losses of all topics of the consumer group. */
  public List<CommitLoss> list(Handle handle) {
    return handle
        .createQuery(SELECT)
        .bind("consumer_group", consumerGroup)
        .map((row, _) ->
            new CommitLoss(
                row.getString("topic"),
                LossCause.ofLabel(row.getString("cause")),
                row.getString("evidence"),
                row.getTimestamp("detected_at").toInstant(),
                row.getTimestamp("reset_to").toInstant()))
        .list();
  }

  public Optional<CommitLoss> find(Handle handle, String topic) {
    return list(handle).stream().filter(loss -> loss.topic().equals(topic)).findFirst();
  }

  /**
   * Records a loss. If its topic already has one, only a proven restore replaces an uncertain
   * cause.
   */
  public void add(Handle handle, CommitLoss loss) {
    if (loss.cause() == LossCause.RESTORE) {
      update(handle, CONFIRM, loss.topic())
          .bind("cause", loss.cause().label())
          .bind("evidence", loss.evidence())
          .execute();
    }
    update(handle, INSERT, loss.topic())
        .bind("cause", loss.cause().label())
        .bind("evidence", loss.evidence())
        .bind("detected_at", Timestamp.from(loss.detectedAt()))
        .bind("reset_to", Timestamp.from(loss.resetTo()))
        .execute();
  }

  public void remove(Handle handle, String topic) {
    update(handle, DELETE, topic).execute();
  }

  private Update update(Handle handle, String sql, String topic) {
    return handle.createUpdate(sql).bind("consumer_group", consumerGroup).bind("topic", topic);
  }
}
