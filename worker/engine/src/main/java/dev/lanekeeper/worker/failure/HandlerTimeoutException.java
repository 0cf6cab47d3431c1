package dev.lanekeeper.worker.failure;

/** The failure of an attempt whose handler did not return. It has the handler's stack trace. */
public final class HandlerTimeoutException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public HandlerTimeoutException(String message, StackTraceElement[] handlerStack) {
    super(message);
    setStackTrace(handlerStack);
  }
}
