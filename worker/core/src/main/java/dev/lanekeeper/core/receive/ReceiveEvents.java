package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import java.time.Duration;

/**
 * Records the result of each call to the broker: first in the components that act on it, then for
 * the listeners. Thread-safe.
 *
 * @param breaker detects outages of the broker
 */
public record ReceiveEvents(
    CircuitBreaker breaker,
    IdleTimer idleTimer,
    FaultPoints faults,
    Listeners<ReceiveListener> listeners) {

  public void receiveStarted() {
    idleTimer.receiveStarted();
    listeners.notifyListeners(ReceiveListener::receiveStarted);
  }

  public void received(int messages) {
    breaker.succeeded();
    idleTimer.received(messages);
    listeners.notifyListeners(listener -> listener.received(messages));
    if (messages > 0) {
      faults.passed(Step.RECEIVED);
    }
  }

  public void receiveFailed(Throwable failure) {
    breaker.failed(failure);
    idleTimer.receiveFailed();
    listeners.notifyListeners(listener -> listener.receiveFailed(failure));
  }

  public void acknowledged(Acknowledgement result) {
    idleTimer.acknowledged(result);
    listeners.notifyListeners(listener -> listener.acknowledged(result));
    if (result == Acknowledgement.ACCEPTED) {
      faults.passed(Step.ACKNOWLEDGED);
    }
  }

  void extended(boolean accepted) {
    listeners.notifyListeners(listener -> listener.extended(accepted));
    if (accepted) {
      faults.passed(Step.LEASE_EXTENDED);
    }
  }

  public void handedBack() {
    idleTimer.queueMayBeLocked(Duration.ZERO);
    listeners.notifyListeners(ReceiveListener::handedBack);
  }

  void keeping(RawMessage first, ReturnReason reason) {
    listeners.notifyListeners(listener -> listener.keeping(first, reason));
  }

  public void leaseLost() {
    listeners.notifyListeners(ReceiveListener::leaseLost);
  }
}
