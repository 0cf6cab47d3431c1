package dev.lanekeeper.core.process.effect;

import dev.lanekeeper.common.Causes;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes the timeouts of HTTP clients and similar libraries. It goes by their names, because
 * they have no common type, and a handler's libraries are not visible here. Stateless.
 */
public final class CallTimeouts {
  private static final Pattern BEFORE_SENDING =
      Pattern.compile("(?i)Connect(ionRequest|ionPool)?Timeout|connect timed out");

  private CallTimeouts() {}

  /** Returns whether a failure was caused by a timeout, other than one for getting a connection. */
  public static boolean mayFollowRequest(Throwable failure) {
    List<Throwable> causes = Causes.of(failure);
    return causes.stream().anyMatch(CallTimeouts::isTimeout)
        && causes.stream().noneMatch(cause -> BEFORE_SENDING.matcher(cause.toString()).find());
  }

  private static boolean isTimeout(Throwable cause) {
    return cause instanceof InterruptedIOException
        || cause.getClass().getName().endsWith("TimeoutException");
  }
}
