package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.GateState;
import dev.lanekeeper.core.lane.LaneScheduler;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Makes the lanes and the receiver follow the {@link Gate}. Nothing else pauses or resumes them. It
 * compares states instead of reacting to changes, so it cannot miss one. One thread runs this task
 * at short intervals.
 */
public final class GateKeeper implements Runnable {
  private static final IntervalFunction RECONNECT_BACKOFF =
      IntervalFunction.ofExponentialRandomBackoff(
          Duration.ofMillis(500), 2, 0.5, Duration.ofSeconds(10));

  private final Gate gate;
  private final Receiver receiver;
  private final LaneScheduler lanes;
  private final Consumer<Throwable> onUnreachable;
  private final LongSupplier nanoTime;
  private boolean receives;
  private int failedConnects;
  private long nextConnect;

  /**
   * Creates the task for a receiver that is not started.
   *
   * @param onUnreachable receives each failure to connect after a pause
   */
  public GateKeeper(
      Gate gate,
      Receiver receiver,
      LaneScheduler lanes,
      Consumer<Throwable> onUnreachable,
      LongSupplier nanoTime) {
    this.gate = gate;
    this.receiver = receiver;
    this.lanes = lanes;
    this.onUnreachable = onUnreachable;
    this.nanoTime = nanoTime;
    this.nextConnect = nanoTime.getAsLong();
  }

  /**
   * Applies the first state. Call this once, before the task runs.
   *
   * @throws ProgramException if the consumer may receive, but cannot connect
   */
  public void start() {
    GateState state = gate.state();
    applyToLanes(state);
    if (state.receives()) {
      receiver.start();
      receives = true;
    }
  }

  @Override
  public void run() {
    receiver.checkConnection();
    GateState state = gate.state();
    applyToLanes(state); // First, so that no new message meets paused lanes.
    if (receives && !state.receives()) {
      receiver.pause();
      receives = false;
    } else if (!receives && state.receives() && nanoTime.getAsLong() - nextConnect >= 0) {
      reconnect();
    }
  }

  private void applyToLanes(GateState state) {
    if (state.processes() && lanes.isHalted()) {
      lanes.resume();
    } else if (!state.processes() && !lanes.isHalted()) {
      lanes.pause();
    }
  }

  private void reconnect() {
    try {
      receiver.resume();
      receives = true;
      failedConnects = 0;
    } catch (ProgramException unreachable) {
      onUnreachable.accept(unreachable);
      nextConnect =
          nanoTime.getAsLong()
              + TimeUnit.MILLISECONDS.toNanos(RECONNECT_BACKOFF.apply(++failedConnects));
    }
  }
}
