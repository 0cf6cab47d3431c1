package dev.lanekeeper.engine;

import dev.lanekeeper.api.Message;

/**
 * Wraps each call of a handler method, for example to set a tenant or a logging context. It runs in
 * the handler's thread: inside the transaction for the methods {@code handle} and {@code settle},
 * and without one for {@code call}, {@code reconcile} and {@code repeated}. Implementations must be
 * thread-safe.
 */
@FunctionalInterface
public interface MessageInterceptor {
  /**
   * Calls {@link Invocation#proceed} once, or throws. An interceptor may replace the handler's
   * exception, but cannot turn it into a success.
   *
   * @throws Exception to fail the attempt, as if the handler had thrown
   */
  void intercept(Message message, Invocation invocation) throws Exception;

  /**
   * Returns whether the Spring Boot starter calls this bean again around each after-commit action
   * of a handler, so that the action has the same context. Return false if the interceptor counts
   * or records messages.
   */
  default boolean surroundsAfterCommit() {
    return true;
  }

  /** The remaining interceptors and the handler. */
  @FunctionalInterface
  interface Invocation {
    /** Runs the remaining interceptors and the handler, and propagates their exceptions. */
    void proceed() throws Exception;
  }
}
