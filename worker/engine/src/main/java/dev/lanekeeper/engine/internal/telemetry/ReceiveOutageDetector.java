package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.receive.ReceiveListener;

/**
 * Reports the result of each receive call to the {@link CircuitBreaker} that detects outages of the
 * broker. Thread-safe.
 */
public final class ReceiveOutageDetector implements ReceiveListener {
  private final CircuitBreaker circuitBreaker;

  public ReceiveOutageDetector(CircuitBreaker circuitBreaker) {
    this.circuitBreaker = circuitBreaker;
  }

  @Override
  public void received(int messages) {
    circuitBreaker.succeeded();
  }

  @Override
  public void receiveFailed(Throwable failure) {
    circuitBreaker.failed(failure);
  }
}
