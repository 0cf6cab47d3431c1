package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.restore.Checkpoints.Checkpoint;
import dev.lanekeeper.core.restore.Checkpoints.TopicState;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.core.store.queue.QueuePositions;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * Decides where a queue without a checkpoint must begin. Thread-safe.
 *
 * <p>An added queue must begin at offset 0, and so must every queue of a consumer group that has
 * started from the first message. An {@link Audit} assumes a checkpoint there, so a later start is
 * a gap like any other. All other queues begin at the broker's offset: those of a takeover, of a
 * recreated topic, and of a consumer group that an older version has begun.
 */
public record QueueStarts(String consumerGroup, String topic) {

  /**
   * The reason why a queue must begin at its first message.
   *
   * @param cause the cause to report if it does not
   * @param sentAt a time before the broker stored that message
   */
  public record Required(LossCause cause, Instant sentAt) {}

  /**
   * The first message that the broker has in a queue, or will have.
   *
   * @param sentAt a time before the broker stored it
   */
  public record First(long offset, Instant sentAt) {}

  /**
   * Records the start of a consumer group, unless the database knows the group.
   *
   * @param queues the queues that begin at their first message, as far as the brokers were asked
   */
  public void record(Handle handle, StartFrom start, Map<String, First> queues) {
    checkpoints().create(handle, start);
    if (checkpoints().read(handle).isEmpty()) {
      begin(handle, queues);
    }
  }

  /**
   * Gives each of the queues a checkpoint at its first message, unless it has one. Messages that
   * have expired before are then no loss. The caller has created or locked the topic's row.
   */
  private void begin(Handle handle, Map<String, First> queues) {
    Instant now = Dialect.of(handle).now(handle);
    Map<String, Checkpoint> stored = checkpoints().read(handle);
    Map<String, Checkpoint> next = new HashMap<>(stored);
    queues.forEach((queue, first) ->
        next.putIfAbsent(
            queue, Checkpoint.atStart(first.offset(), first.sentAt(), now, Optional.empty())));
    checkpoints().write(handle, stored, next);
  }

  /** Records that a rewind has returned queues of a new consumer group to their first message. */
  public void rewound(Handle handle, Map<String, First> queues) {
    if (!queues.isEmpty() && checkpoints().lock(handle)) {
      begin(handle, queues);
    }
  }

  /**
   * Lets the queues without a checkpoint begin at the broker's offsets, although the consumer group
   * was to start from the first message. This ends the pause for such a queue.
   */
  public void acceptOffsets(Handle handle) {
    checkpoints().lock(handle);
    checkpoints().startFromCurrent(handle);
    if (new CommitLosses(consumerGroup)
        .find(handle, topic)
        .filter(loss -> loss.cause() == LossCause.UNKNOWN_START)
        .isPresent()) {
      checkpoints().acceptLoss(handle);
      LossWatch.endOwnPause(handle, consumerGroup);
    }
  }

  /**
   * Returns those of the given queues that must begin at their first message.
   *
   * @param queues queues without a checkpoint
   */
  public Map<String, Required> required(Handle handle, Collection<String> queues) {
    Map<String, Required> required = new HashMap<>();
    if (queues.isEmpty()) {
      return required;
    }
    boolean isFromFirst =
        checkpoints().state(handle).filter(QueueStarts::hasRecordedAll).isPresent();
    Optional<AddedQueues.Original> original = new AddedQueues(consumerGroup, topic).read(handle);
    for (String queue : queues) {
      if (original.isPresent() && !original.get().queues().contains(queue)) {
        required.put(queue, new Required(LossCause.ADDED_QUEUE, original.get().recordedAt()));
      } else if (isFromFirst) {
        required.put(queue, new Required(LossCause.UNKNOWN_START, Instant.EPOCH));
      }
    }
    if (!required.isEmpty()) {
      // An unordered delivery advances the broker's offset, but gives its queue no checkpoint.
      Set<String> unordered = new QueuePositions(consumerGroup, topic).everUnordered(handle);
      required.keySet().removeAll(unordered);
    }
    return required;
  }

  /** Returns whether every offset that the broker has passed must have a record. */
  private static boolean hasRecordedAll(TopicState state) {
    return state.isCheckedFromFirst() && state.recreation().isEmpty();
  }

  private Checkpoints checkpoints() {
    return new Checkpoints(consumerGroup, topic);
  }
}
