package dev.lanekeeper.core.process;

import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** The resources of a running attempt: its thread, and its permit to use a database connection. */
public interface HandlerSlot {

  /** The slot for attempts that run outside a worker, as in a test. It has no effect. */
  HandlerSlot NONE = new HandlerSlot() {};

  /** Runs a handler's code in the current thread, and adds its duration to that of the attempt. */
  default <T> T time(Callable<T> code) throws Exception {
    return code.call();
  }

  /** Returns how many held messages may share the transaction of the next {@link #attempt}. */
  default int batchLimit() {
    return 1;
  }

  /** Makes an attempt on held messages. Its time and outcome can lower later limits. */
  default Outcome attempt(int messages, Supplier<Outcome> attempt) {
    return attempt.get();
  }

  /** Releases the connection permit while the handler calls an external service. */
  default void releaseConnection() {}

  /** Waits for a connection permit after the external call has ended. */
  default void acquireConnection() {}

  /**
   * Lets another thread end an attempt whose handler hangs.
   *
   * @param ending handles the failure, and returns the attempt's outcome
   * @return false if no other thread can take over
   */
  default boolean abandon(Supplier<Outcome> ending) {
    return false;
  }
}
