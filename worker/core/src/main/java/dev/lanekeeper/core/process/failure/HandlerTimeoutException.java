package dev.lanekeeper.core.process.failure;

/**
 * Signals that a handler did not return in time. Carries the stack trace of the handler's thread.
 */
public final class HandlerTimeoutException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public HandlerTimeoutException(String message, StackTraceElement[] handlerStack) {
    super(message);
    setStackTrace(handlerStack);
  }
}
