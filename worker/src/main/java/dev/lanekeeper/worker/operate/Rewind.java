package dev.lanekeeper.worker.operate;

import dev.lanekeeper.program.broker.NameServers;
import dev.lanekeeper.worker.backlog.OffsetReset;
import dev.lanekeeper.worker.consumer.QueueProgress;
import dev.lanekeeper.worker.store.GroupKey;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;

/**
 * Resets broker offsets, so that a restored database receives its missing messages again. The inbox
 * skips duplicates. Not thread-safe.
 */
public final class Rewind {
  private final Jdbi jdbi;
  private final OffsetReset broker;
  private final String topic;
  private final String consumerGroup;
  private final ConsumerOperations consumer;
  private final QueueProgress progress = new QueueProgress();
  private final OperatorActions actions = new OperatorActions();

  public Rewind(Jdbi jdbi, NameServers nameServers, String topic, String consumerGroup) {
    this.jdbi = jdbi;
    this.broker = new OffsetReset(nameServers, topic, consumerGroup);
    this.topic = topic;
    this.consumerGroup = consumerGroup;
    this.consumer = new ConsumerOperations(jdbi);
  }

  /**
   * The planned reset of one queue. Immutable.
   *
   * @param next the current offset
   * @param target the offset after the reset
   * @param deleted the number of required messages that the broker has already deleted
   */
  public record Step(String queue, long next, long target, long deleted) {

    /** Returns the number of messages that will be redelivered. */
    public long again() {
      return next - target;
    }
  }

  /**
   * Plans the redelivery of all messages that the broker has stored since a time.
   *
   * @throws IOException if a broker is unavailable or refuses the call
   */
  public List<Step> toTime(Instant time) throws IOException {
    return broker.positions(time).stream()
        .map(position -> step(position, Math.min(position.atTime(), position.next())))
        .toList();
  }

  /**
   * Plans a reset to the queue offsets that the restored database has recorded.
   *
   * @throws NotPossibleException if no offsets are recorded
   * @throws IOException if a broker is unavailable or refuses the call
   */
  public List<Step> toRestore() throws IOException {
    Map<String, Long> known =
        jdbi.inTransaction(handle -> progress.read(handle, consumerGroup, topic)).stream()
            .collect(
                Collectors.toMap(
                    position -> position.broker() + "/" + position.queue(),
                    QueueProgress.Position::next));
    NotPossibleException.unless(
        !known.isEmpty(),
        "the database does not know how far the queues were: the workers ran without"
            + " --admin-endpoint. Use --to TIME, with the time at which the oldest waiting message was"
            + " sent when the backup was made");
    // A queue without a recorded offset had not been consumed when the backup was made.
    return broker.positions(Instant.EPOCH).stream()
        .map(
            position -> {
              long recorded = known.getOrDefault(position.name(), position.first());
              return step(position, Math.min(recorded, position.next()));
            })
        .toList();
  }

  private static Step step(OffsetReset.Position position, long wanted) {
    long target = Math.max(wanted, position.first());
    return new Step(position.name(), position.next(), target, target - wanted);
  }

  /**
   * Resets the consumer group.
   *
   * @throws NotPossibleException when a worker is still processing messages
   * @throws IOException when a broker cannot be reached, or refuses; repeating it is safe
   */
  public void run(List<Step> steps, Operator operator) throws IOException {
    NotPossibleException.unless(
        consumer.status(consumerGroup).stillBusy().isEmpty(),
        "workers of consumer group "
            + consumerGroup
            + " are running; pause them first with 'worker.jar pause'");
    Map<String, Long> targets = new HashMap<>();
    steps.forEach(step -> targets.put(step.queue(), step.target()));
    broker.reset(targets);
    long again = steps.stream().mapToLong(Step::again).sum();
    jdbi.useTransaction(
        handle ->
            actions.record(
                handle,
                new GroupKey(consumerGroup, topic, ""),
                Action.REWIND,
                operator,
                (int) Math.min(again, Integer.MAX_VALUE)));
  }
}
