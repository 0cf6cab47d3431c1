package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.config.OnLostCommits;
import dev.lanekeeper.core.restore.LossSettings;
import dev.lanekeeper.core.restore.LossWatch;
import dev.lanekeeper.core.store.Claims;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Recovers from lost database commits without an operator. When all workers have paused, one of
 * them resets the broker's offsets with a {@link Rewind}, and ends the pause. Each queue is reset
 * to its checkpoint, the offset up to which the database has recorded its messages. If the broker
 * can no longer redeliver every lost message, the consumer group stays paused. One thread runs this
 * task periodically.
 */
public final class AutomaticRewind implements Runnable {

  private static final Operator OPERATOR =
      new Operator(LossWatch.AUTHOR, CoreSettings.ON_LOST_COMMITS + " rewind");

  private final Jdbi jdbi;
  private final NameServers nameServers;
  private final String topic;
  private final Mode mode;
  private final String consumerGroup;
  private final Claims claims;
  private final ConsumerListener listener;

  /** When the loss was detected that this worker has left to an operator. */
  private Instant abandoned = Instant.EPOCH;

  public AutomaticRewind(
      Jdbi jdbi, NameServers nameServers, LossSettings settings, ConsumerListener listener) {
    this.topic = settings.topic();
    this.mode = settings.mode();
    this.consumerGroup = settings.consumerGroup();
    this.claims = new Claims(consumerGroup, settings.workerId());
    this.jdbi = jdbi;
    this.nameServers = nameServers;
    this.listener = listener;
  }

  @Override
  public void run() {
    ConsumerStatus status = new ConsumerOperations(jdbi).status(consumerGroup);
    Optional<CommitLoss> loss =
        status.losses().stream()
            .filter(open -> open.topic().equals(topic) && !open.detectedAt().equals(abandoned))
            .filter(open -> open.cause().isRewound(OnLostCommits.REWIND, mode))
            .findFirst();
    if (loss.isEmpty()
        || !status.unpausedWorkers().isEmpty()
        || !jdbi.inTransaction(handle -> claims.take(handle, Claims.Kind.REWIND, List.of(topic)))) {
      return;
    }
    try {
      Rewind rewind = new Rewind(jdbi, nameServers, topic, consumerGroup);
      Rewind.Plan plan = rewind.planToCheckpoints(false);
      if (plan.deleted() > 0) {
        abandoned = loss.get().detectedAt();
        listener.rewindImpossible(plan.deleted());
        return;
      }
      NotPossibleException.unless(
          rewind.isComplete(plan),
          "skipped messages are older than the inbox, so another consumer may have applied them");
      new ConsumerOperations(jdbi).status(consumerGroup).requirePaused();
      rewind.reset(plan, OPERATOR, false, handle -> LossWatch.endOwnPause(handle, consumerGroup));
      listener.rewound(plan.redeliveries());
    } catch (IOException | NotPossibleException failure) {
      listener.rewindFailed(failure);
    }
  }
}
