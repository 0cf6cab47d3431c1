package dev.lanekeeper.worker.observe;

import dev.lanekeeper.worker.failure.FailureClassifier;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.process.ProcessListener;
import dev.lanekeeper.worker.receive.CircuitBreaker;

/** Reports the result of each attempt to the circuit breaker. Thread-safe. */
public final class ProcessingOutageDetector implements ProcessListener {
  private final FailureClassifier classifier = new FailureClassifier();
  private final CircuitBreaker circuitBreaker;

  public ProcessingOutageDetector(CircuitBreaker circuitBreaker) {
    this.circuitBreaker = circuitBreaker;
  }

  @Override
  public void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {
    circuitBreaker.succeeded();
  }

  @Override
  public void failed(FailureClassifier.Kind kind, Throwable cause) {
    if (classifier.isOutage(cause)) {
      circuitBreaker.failed(cause);
    }
  }
}
