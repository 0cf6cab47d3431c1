package dev.lanekeeper.engine.internal.runtime;

import java.util.function.UnaryOperator;

/**
 * Runs a handler's code with its context class loader, so that libraries find the application's
 * classes. Immutable.
 *
 * @param explanation adds the host's advice to the error about a missing class
 */
public record HandlerScope(
    ClassLoader classLoader, UnaryOperator<NoClassDefFoundError> explanation) {

  /** Code of the application. */
  public interface Call<T, X extends Exception> {
    T run() throws X;
  }

  static HandlerScope ofCurrentThread() {
    return new HandlerScope(
        Thread.currentThread().getContextClassLoader(), UnaryOperator.identity());
  }

  public <T, X extends Exception> T call(Call<T, X> call) throws X {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(classLoader);
    try {
      return call.run();
    } catch (NoClassDefFoundError missing) {
      throw explanation.apply(missing);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
