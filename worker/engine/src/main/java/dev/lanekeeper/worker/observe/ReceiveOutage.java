package dev.lanekeeper.worker.observe;

import dev.lanekeeper.worker.receive.CircuitBreaker;
import dev.lanekeeper.worker.receive.ReceiveListener;

/** Reports the result of each receive call to the circuit breaker. Thread-safe. */
public final class ReceiveOutage implements ReceiveListener {
  private final CircuitBreaker receiving;

  public ReceiveOutage(CircuitBreaker receiving) {
    this.receiving = receiving;
  }

  @Override
  public void received(int messages) {
    receiving.succeeded();
  }

  @Override
  public void receiveFailed(Throwable failure) {
    receiving.failed(failure);
  }
}
