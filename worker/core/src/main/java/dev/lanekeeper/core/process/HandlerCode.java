package dev.lanekeeper.core.process;

import dev.lanekeeper.core.process.failure.AbandonedAttemptError;
import java.util.concurrent.Callable;

/** Utility methods for running a handler's code. */
public final class HandlerCode {
  private HandlerCode() {}

  /** Runs the code, and keeps its errors and interrupts from affecting the worker. */
  public static <T> T guarded(Callable<T> code) throws Exception {
    try {
      return code.call();
    } catch (AbandonedAttemptError abandoned) {
      throw abandoned;
    } catch (Error error) {
      throw asFailure(error);
    } finally {
      // Clear the interrupt flag. While it is set, the connection pool refuses to hand out
      // connections, and H2 closes its database file.
      Thread.interrupted();
    }
  }

  /**
   * Wraps an {@link Error} in an exception that fails only the message, or rethrows it if the JVM
   * itself has failed.
   */
  static Exception asFailure(Error error) {
    if (error instanceof VirtualMachineError && !(error instanceof StackOverflowError)) {
      throw error;
    }
    return new IllegalStateException("the handler failed: " + error, error);
  }
}
