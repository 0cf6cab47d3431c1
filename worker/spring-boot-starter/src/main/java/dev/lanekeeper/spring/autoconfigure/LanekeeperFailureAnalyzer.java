package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.LanekeeperException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Replaces the stack trace of a failed start with the problem and its fix. Stateless. */
final class LanekeeperFailureAnalyzer extends AbstractFailureAnalyzer<RuntimeException> {
  @Override
  protected @Nullable FailureAnalysis analyze(Throwable root, RuntimeException cause) {
    SetupException setup = findCause(root, SetupException.class);
    if (setup != null) {
      return setup.analysis();
    }
    LanekeeperException failure = findCause(root, LanekeeperException.class);
    if (failure == null) {
      return null;
    }
    String action =
        failure.category() == LanekeeperException.Category.UNAVAILABLE
            ? "Check the database, the topic and lanekeeper.endpoints. To start without listeners, set lanekeeper.auto-startup=false."
            : "Correct each problem above, and start the application again.";
    return new FailureAnalysis(
        "Lanekeeper cannot start:\n\n" + failure.getMessage(), action, failure);
  }
}
