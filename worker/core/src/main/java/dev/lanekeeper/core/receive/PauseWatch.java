package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the database to learn whether the consumer group is paused. If the database is unavailable,
 * the last result stays valid, because the group may have been paused for database maintenance. One
 * thread runs this task.
 *
 * <p>An operator writes a pause, and then reads the workers' rows. So a worker that continues first
 * writes its row, and then polls again. At least one of the two sees the other.
 */
public final class PauseWatch implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(PauseWatch.class);

  private final Supplier<Optional<ConsumerPause>> poll;
  private final Consumer<Runnable> asReceiving;
  private final ConsumerListener listener;
  private final Gate gate;
  private volatile Optional<String> problem = Optional.empty();

  /**
   * @param poll queries the consumer group's current pause; returns empty if it is not paused
   * @param asReceiving runs a step while the worker's row does not report a pause
   */
  public PauseWatch(
      Supplier<Optional<ConsumerPause>> poll,
      Consumer<Runnable> asReceiving,
      ConsumerListener listener,
      Gate gate) {
    this.gate = gate;
    this.poll = poll;
    this.asReceiving = asReceiving;
    this.listener = listener;
  }

  @Override
  public void run() {
    try {
      Optional<ConsumerPause> current = poll.get();
      if (current.isEmpty() && gate.has(Hindrance.PAUSED)) {
        asReceiving.accept(() -> apply(pollAgain()));
      } else {
        apply(current);
      }
    } catch (RuntimeException unavailable) {
      log.debug("cannot read whether the consumer group is paused", unavailable);
    }
  }

  /** Keeps the first result after a failure, because a pause would hide an outage of writes. */
  private Optional<ConsumerPause> pollAgain() {
    try {
      return poll.get();
    } catch (RuntimeException unavailable) {
      log.debug("cannot confirm that the pause is over", unavailable);
      return Optional.empty();
    }
  }

  private void apply(Optional<ConsumerPause> current) {
    problem = current.filter(ConsumerPause::isAutomatic).map(ConsumerPause::reason);
    if (gate.set(Hindrance.PAUSED, current.isPresent())) {
      current.ifPresentOrElse(listener::paused, listener::resumed);
    }
  }

  /** Returns the reason of a pause that no operator has asked for. */
  public Optional<String> problem() {
    return problem;
  }
}
