package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Gives up the leases of a worker that has reported an outage of its database. If packets vanish,
 * its threads wait until their sockets time out, and would block their queues for that long. One
 * thread runs this task.
 */
public final class LeaseWatch implements Runnable {

  /** Also the time that threads get to return their messages themselves, with a shorter delay. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  private final Gate gate;
  private final BooleanSupplier missesHeartbeats;
  private final Runnable giveUpLeases;
  private boolean wasCutOff;

  /**
   * Creates the task.
   *
   * @param missesHeartbeats tells an outage of the database from one of a handler's service
   */
  public LeaseWatch(Gate gate, BooleanSupplier missesHeartbeats, Runnable giveUpLeases) {
    this.gate = gate;
    this.missesHeartbeats = missesHeartbeats;
    this.giveUpLeases = giveUpLeases;
  }

  @Override
  public void run() {
    boolean isCutOff = gate.has(Hindrance.AWAITING_TRIAL) && missesHeartbeats.getAsBoolean();
    if (isCutOff && wasCutOff) {
      giveUpLeases.run();
    }
    wasCutOff = isCutOff;
  }
}
