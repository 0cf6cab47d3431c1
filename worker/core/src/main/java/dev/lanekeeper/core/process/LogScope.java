package dev.lanekeeper.core.process;

import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Limits the MDC fields that a handler sets to the work on its message, so that they never reach
 * another one. The thread's earlier fields are kept. Stateless.
 */
public final class LogScope {
  private LogScope() {}

  /** Work that calls a handler. */
  public interface Work<T, X extends Exception> {
    T run() throws X;
  }

  /** Runs the work, and then restores the thread's fields. */
  public static <T, X extends Exception> T call(Work<T, X> work) throws X {
    Map<String, String> before = MDC.getCopyOfContextMap();
    try {
      return work.run();
    } finally {
      restore(before);
    }
  }

  /**
   * Runs one of the handler's calls in a shared transaction. Its fields return for the after-commit
   * actions that it registers, because those run in the order of their registration.
   */
  static void runShared(Handle handle, HandleConsumer<Exception> handler) throws Exception {
    AtomicReference<@Nullable Map<String, String>> fields = new AtomicReference<>();
    handle.afterCommit(() -> restore(fields.get()));
    call(() -> {
      handler.useHandle(handle);
      fields.set(MDC.getCopyOfContextMap());
      return true;
    });
    Map<String, String> outside = MDC.getCopyOfContextMap();
    handle.afterCommit(() -> restore(outside));
  }

  private static void restore(@Nullable Map<String, String> fields) {
    if (fields == null) {
      MDC.clear();
    } else {
      MDC.setContextMap(fields);
    }
  }
}
