package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the database to learn whether the consumer group is paused. If the database is unavailable,
 * the last result stays valid, because the group may have been paused for database maintenance. One
 * thread runs this task.
 */
public final class PauseWatch implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(PauseWatch.class);

  private final Supplier<Optional<ConsumerPause>> query;
  private final ConsumerListener listener;
  private final Gate gate;
  private volatile Optional<String> problem = Optional.empty();
  private volatile Optional<Instant> seenPause = Optional.empty();

  /**
   * @param query returns the consumer group's current pause; empty if it is not paused
   */
  public PauseWatch(Supplier<Optional<ConsumerPause>> query, ConsumerListener listener, Gate gate) {
    this.gate = gate;
    this.query = query;
    this.listener = listener;
  }

  @Override
  public void run() {
    try {
      poll();
    } catch (RuntimeException unavailable) {
      log.debug("cannot read whether the consumer group is paused", unavailable);
    }
  }

  /** Makes the gate follow the database, and throws if that cannot be read. */
  public void poll() {
    Optional<ConsumerPause> current = query.get();
    problem = current.filter(ConsumerPause::isAutomatic).map(ConsumerPause::reason);
    if (gate.set(Hindrance.PAUSED, current.isPresent())) {
      current.ifPresentOrElse(listener::paused, listener::resumed);
    }
    seenPause = current.map(ConsumerPause::since);
  }

  /** Returns the start of the last polled pause. The gate stays closed while that pause lasts. */
  public Optional<Instant> seenPause() {
    return seenPause;
  }

  /** Returns the reason of a pause that no operator has asked for. */
  public Optional<String> problem() {
    return problem;
  }
}
