package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.restore.Checkpoints;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.ConsumerGroups;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.store.UnattendedMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Jdbi;

/** Pauses and resumes all workers of a consumer group. Thread-safe. */
public final class ConsumerOperations {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Jdbi jdbi;
  private final ConsumerPauses pauses = new ConsumerPauses();
  private final WorkerRows workers = new WorkerRows();
  private final OperatorActions actions = new OperatorActions();

  public ConsumerOperations(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * Pauses all running workers, and those that start later. An earlier pause is replaced.
   *
   * @param until when the pause ends automatically
   */
  public void pause(String consumerGroup, Operator operator, Optional<Instant> until) {
    jdbi.useTransaction(handle -> {
      pauses.begin(handle, consumerGroup, operator.author(), operator.reason(), until);
      actions.record(handle, consumerGroupKey(consumerGroup), Action.PAUSE_CONSUMER, operator, 0);
    });
  }

  /**
   * Pauses all workers for an operator who has seen them running.
   *
   * @throws NotPossibleException if the consumer group is already paused
   */
  public void pauseIfRunning(String consumerGroup, Operator operator, Optional<Instant> until) {
    BooleanSupplier begin =
        () ->
            jdbi.inTransaction(handle -> {
              pauses.beginUnlessPaused(
                  handle, consumerGroup, operator.author(), operator.reason(), until);
              actions.record(
                  handle, consumerGroupKey(consumerGroup), Action.PAUSE_CONSUMER, operator, 0);
              return true;
            });
    if (!SqlFailures.unlessDuplicate(begin)) {
      Optional<ConsumerPause> other =
          jdbi.withHandle(handle -> pauses.current(handle, consumerGroup));
      throw new NotPossibleException(
          "The workers are already paused"
              + other.map(pause -> " by " + pause.author()).orElse("")
              + ". Nothing was changed.");
    }
  }

  /**
   * Lets all workers continue.
   *
   * @throws NotPossibleException if the consumer group is not paused, or the database has lost some
   *     of its commits in a restore or failover
   */
  public void resume(String consumerGroup, Operator operator) {
    resume(consumerGroup, operator, LossDecision.NONE);
  }

  /**
   * Lets all workers continue. If the database has lost commits in a restore or failover, records
   * the operator's decision: either the loss is accepted, or the broker's offsets were reset so
   * that the messages are delivered again.
   *
   * @throws NotPossibleException if the consumer group is not paused, or commits were lost and no
   *     decision is given
   */
  public void resume(String consumerGroup, Operator operator, LossDecision decision) {
    jdbi.useTransaction(handle -> {
      NotPossibleException.unless(
          pauses.current(handle, consumerGroup).isPresent(),
          "consumer group " + consumerGroup + " is not paused");
      for (CommitLoss loss : new CommitLosses(consumerGroup).list(handle)) {
        NotPossibleException.unless(
            decision != LossDecision.NONE,
            "consumer group "
                + consumerGroup
                + " stays paused, because "
                + loss.description()
                + "; "
                + loss.remedy());
        Checkpoints checkpoints = new Checkpoints(consumerGroup, loss.topic());
        GroupKey topic = new GroupKey(consumerGroup, loss.topic(), "");
        if (decision == LossDecision.ACCEPT) {
          checkpoints.acceptLoss(handle);
          actions.record(handle, topic, Action.ACCEPT_LOSS, operator, 0);
        } else {
          checkpoints.resolveLoss(handle);
          actions.record(handle, topic, Action.REWIND, operator, 0);
        }
      }
      pauses.end(handle, consumerGroup);
      actions.record(handle, consumerGroupKey(consumerGroup), Action.RESUME_CONSUMER, operator, 0);
    });
  }

  /** Returns the names of all consumer groups, including those that were paused but never used. */
  public List<String> names() {
    return jdbi.withHandle(new ConsumerGroups()::usedOrPaused);
  }

  /** Returns the states of several consumer groups, the most urgent first. */
  public List<ConsumerStatus> statuses(List<String> consumerGroups) {
    return consumerGroups.stream().map(this::status).sorted(ConsumerStatus.WORST_FIRST).toList();
  }

  /**
   * Waits until all live workers have confirmed the pauses of the consumer groups, or until the
   * deadline. Does not wait for a group that is not paused.
   *
   * @return the last states, as {@link #statuses} returns them
   */
  public List<ConsumerStatus> awaitPauses(List<String> consumerGroups, Deadline deadline)
      throws InterruptedException {
    List<ConsumerStatus> statuses = statuses(consumerGroups);
    while (statuses.stream().anyMatch(ConsumerOperations::isPausing)
        && !deadline.remaining().isZero()) {
      Thread.sleep(POLL_INTERVAL);
      statuses = statuses(consumerGroups);
    }
    return statuses;
  }

  private static boolean isPausing(ConsumerStatus status) {
    return status.pause().isPresent() && !status.unpausedWorkers().isEmpty();
  }

  /** Returns the state of a consumer group. */
  public ConsumerStatus status(String consumerGroup) {
    return jdbi.inTransaction(handle -> {
      List<WorkerRow> listed = workers.list(handle, consumerGroup);
      Instant now = Dialect.of(handle).now(handle);
      return new ConsumerStatus(
          consumerGroup,
          pauses.current(handle, consumerGroup),
          listed,
          new CommitLosses(consumerGroup).list(handle),
          new ConsumerGroups().parkedGroups(handle, consumerGroup),
          new ConsumerGroups().pausedGroups(handle, consumerGroup),
          new DeferredMessages().groups(handle, consumerGroup),
          LongestWait.read(handle, consumerGroup, ConsumerStatus.withRecentHeartbeat(listed, now)),
          UnattendedMessages.count(handle, consumerGroup, listed),
          now);
    });
  }

  /**
   * Returns the {@link GroupKey} under which an action on a whole consumer group is recorded. Its
   * topic and message group name are empty.
   */
  private static GroupKey consumerGroupKey(String consumerGroup) {
    return new GroupKey(consumerGroup, "", "");
  }
}
