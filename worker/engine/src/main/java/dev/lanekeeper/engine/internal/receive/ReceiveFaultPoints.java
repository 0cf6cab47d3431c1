package dev.lanekeeper.engine.internal.receive;

import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;

/**
 * Reports the steps of receiving and acknowledging to {@link FaultPoints}, so that crash tests can
 * kill the process at one of them. Thread-safe.
 */
public final class ReceiveFaultPoints implements ReceiveListener {
  private final FaultPoints faults;

  public ReceiveFaultPoints(FaultPoints faults) {
    this.faults = faults;
  }

  @Override
  public void received(int messages) {
    if (messages > 0) {
      faults.passed(Step.RECEIVED);
    }
  }

  @Override
  public void acknowledged(Acknowledgement answer) {
    if (answer == Acknowledgement.ACCEPTED) {
      faults.passed(Step.ACKNOWLEDGED);
    }
  }

  @Override
  public void extended(boolean accepted) {
    if (accepted) {
      faults.passed(Step.LEASE_EXTENDED);
    }
  }
}
