package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.engine.MessageInterceptor;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * One call of an interceptor, which succeeds only if the handler ran once and returned. Not
 * thread-safe.
 */
final class Interception<T> implements MessageInterceptor.Invocation {
  private final Callable<T> next;
  private boolean proceeded;
  private Callable<T> outcome =
      () -> {
        throw new IllegalStateException(
            "an interceptor returned before the handler completed; call proceed(), or throw");
      };

  private Interception(Callable<T> next) {
    this.next = next;
  }

  /** How an interceptor is called: with one message, or with a batch. */
  interface Entry {
    void enter(MessageInterceptor interceptor, MessageInterceptor.Invocation next) throws Exception;
  }

  /** Runs a handler method inside the interceptors. The first interceptor is the outermost. */
  static <T> T call(List<MessageInterceptor> interceptors, Entry entry, Callable<T> code)
      throws Exception {
    if (interceptors.isEmpty()) {
      return code.call();
    }
    Interception<T> invocation =
        new Interception<>(() -> call(interceptors.subList(1, interceptors.size()), entry, code));
    entry.enter(interceptors.getFirst(), invocation);
    return invocation.outcome.call();
  }

  @Override
  public void proceed() throws Exception {
    if (proceeded) {
      throw new IllegalStateException("an interceptor called proceed() twice; throw to retry");
    }
    proceeded = true;
    try {
      T result = next.call();
      outcome = () -> result;
    } catch (Exception failure) {
      outcome =
          () -> {
            throw failure;
          };
      throw failure;
    }
  }
}
