package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.receive.ReceiveListener;
import java.util.List;
import java.util.function.LongSupplier;

/** Logs why receive calls fail, at most once a minute. Thread-safe. */
public final class ReceiveLog implements ReceiveListener {
  private static final String NATIVE_LIBRARY_ADVICE =
      ". A ZSTD body needs a native library: set -Djava.io.tmpdir to a writable folder that is not"
          + " mounted noexec, and restart";

  private final LogThrottle failures;

  public ReceiveLog(LongSupplier nanoTime) {
    this.failures = new LogThrottle(nanoTime);
  }

  @Override
  public void receiveFailed(Throwable failure) {
    failures
        .record(1)
        .ifPresent(
            count ->
                LogEvent.RECEIVE_FAILED
                    .line()
                    .addKeyValue("count", count)
                    .log(
                        "{} failed; retrying: {}",
                        CountText.of(count, "receive call"),
                        describe(failure)));
  }

  private static String describe(Throwable failure) {
    List<Throwable> causes = Causes.of(failure);
    String rootCause = causes.get(causes.size() - 1).toString().lines().findFirst().orElse("");
    boolean needsLibrary =
        causes.stream()
            .anyMatch(cause -> cause instanceof LinkageError && cause.toString().contains("zstd"));
    return needsLibrary ? rootCause + NATIVE_LIBRARY_ADVICE : rootCause;
  }
}
