package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.MessageInterceptor;
import java.util.concurrent.Semaphore;

/**
 * Keeps the calls of lanes and redrives together within the concurrency. A listener that had one
 * thread may rely on that. Thread-safe.
 */
final class CallLimit implements MessageInterceptor {

  private final Semaphore permits;

  CallLimit(int concurrency) {
    this.permits = new Semaphore(concurrency, true);
  }

  @Override
  public void intercept(Message message, Invocation invocation) throws Exception {
    permits.acquire();
    try {
      invocation.proceed();
    } finally {
      permits.release();
    }
  }
}
