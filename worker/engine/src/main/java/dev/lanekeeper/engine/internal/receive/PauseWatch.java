package dev.lanekeeper.engine.internal.receive;

import dev.lanekeeper.engine.internal.store.consumer.ConsumerListener;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerPause;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the database to learn whether the consumer group is paused. If the database is unavailable,
 * the last result stays valid, because the group may have been paused for database maintenance. One
 * thread polls; any thread may read the result.
 */
public final class PauseWatch implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(PauseWatch.class);

  private final Supplier<Optional<ConsumerPause>> database;
  private final ConsumerListener listener;
  private volatile boolean paused;

  /**
   * @param database queries the consumer group's current pause; returns empty if it is not paused
   */
  public PauseWatch(Supplier<Optional<ConsumerPause>> database, ConsumerListener listener) {
    this.database = database;
    this.listener = listener;
  }

  public boolean isPaused() {
    return paused;
  }

  @Override
  public void run() {
    Optional<ConsumerPause> current;
    try {
      current = database.get();
    } catch (RuntimeException unavailable) {
      log.debug("cannot read whether the consumer group is paused", unavailable);
      return;
    }
    boolean before = paused;
    paused = current.isPresent();
    if (paused && !before) {
      listener.paused(current.get());
    } else if (before && !paused) {
      listener.resumed();
    }
  }
}
