package dev.lanekeeper.spring.autoconfigure;

import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * A mistake in the application's beans or class path, which prevents the application from starting.
 */
final class SetupException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private final String problem;
  private final String action;

  SetupException(String problem, String action) {
    super(problem + " " + action);
    this.problem = problem;
    this.action = action;
  }

  FailureAnalysis analysis() {
    return new FailureAnalysis(problem, action, this);
  }
}
