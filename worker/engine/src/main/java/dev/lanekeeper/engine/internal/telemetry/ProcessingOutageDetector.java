package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.ProcessListener;
import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.store.GroupKey;

/**
 * Reports committed results of messages, and failures that indicate an outage, to the {@link
 * CircuitBreaker} that detects outages of message processing. Thread-safe.
 */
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
    if (classifier.isOutage(cause) && !classifier.isServiceOutage(cause)) {
      circuitBreaker.failed(cause);
    }
  }

  @Override
  public void serviceFailed(GroupKey group, Throwable cause) {
    circuitBreaker.serviceFailed(group, cause);
  }
}
