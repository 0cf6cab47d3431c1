package dev.lanekeeper.common;

import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request to stop, from SIGTERM, SIGINT or the program itself. A second signal ends the process
 * at once. This class uses signal handlers because a shutdown hook cannot detect the second signal.
 * Thread-safe.
 */
public final class StopSignal {
  private static final Logger log = LoggerFactory.getLogger(StopSignal.class);
  private static final int SIGNAL_EXIT_CODE_BASE = 128;

  private final CountDownLatch requested = new CountDownLatch(1);
  private volatile boolean signalled;
  private volatile boolean failed;

  /** Installs the handlers for SIGTERM and SIGINT. */
  public void install() {
    handle("TERM", 15);
    handle("INT", 2);
  }

  /** Uses reflection, because the compiler's warning about these classes cannot be suppressed. */
  private void handle(String name, int number) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object action =
          Proxy.newProxyInstance(
              handler.getClassLoader(),
              new Class<?>[] {handler},
              (_, method, arguments) -> {
                if (method.getDeclaringClass() == Object.class) {
                  return method.invoke(this, arguments);
                }
                signal(name, number);
                return null;
              });
      signal
          .getMethod("handle", signal, handler)
          .invoke(null, signal.getConstructor(String.class).newInstance(name), action);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("this JVM cannot handle SIG" + name, failure);
    }
  }

  private synchronized void signal(String name, int number) {
    if (signalled) {
      try {
        log.warn("second signal: stopping immediately; unfinished work is interrupted");
      } finally {
        Runtime.getRuntime().halt(SIGNAL_EXIT_CODE_BASE + number);
      }
    }
    signalled = true;
    stopAfter(() -> log.info("SIG{}: finishing the current work, then stopping", name));
  }

  /** Requests the stop even if logging fails, as it does without memory or a class. */
  private void stopAfter(Runnable logging) {
    try {
      logging.run();
    } finally {
      stop();
    }
  }

  /** Requests a graceful stop. */
  public void stop() {
    requested.countDown();
  }

  /** Requests a stop because of a fatal error. */
  public void fail(Throwable failure) {
    failed = true;
    stopAfter(() -> log.error("stopping because of a fatal error", failure));
  }

  public boolean isRequested() {
    return requested.getCount() == 0;
  }

  public boolean hasFailed() {
    return failed;
  }

  /** Waits, and returns whether a stop was requested. */
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    return requested.await(time, unit);
  }
}
