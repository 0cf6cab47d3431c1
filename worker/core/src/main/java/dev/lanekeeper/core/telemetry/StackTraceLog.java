package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.ErrorText;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Logs each distinct stack trace once, because one bug can park thousands of groups. Thread-safe.
 */
final class StackTraceLog {
  private static final int MAX_REMEMBERED = 200;

  private final Set<String> logged = new HashSet<>();

  /** Logs the causes and the stack trace of a recorded error, if the trace is new. */
  void log(DecodedMessage message, String error) {
    ErrorText.stackTrace(error)
        .filter(this::isNew)
        .ifPresent(trace ->
            MessageFields.add(LogEvent.STACK_TRACE.line(), message)
                .log(
                    "stack trace: message_id={} event_id={}\n{}{}",
                    message.raw().messageId(),
                    message.message().dedupKey().id(),
                    causes(error),
                    trace));
  }

  /**
   * Returns the first line of each cause. The other lines are omitted, because those of database
   * errors can contain whole rows.
   */
  private static String causes(String error) {
    return ErrorText.withoutStackTrace(error)
        .lines()
        .filter(line -> line.startsWith("caused by "))
        .map(line -> Passwords.masked(line) + "\n")
        .collect(Collectors.joining());
  }

  private synchronized boolean isNew(String trace) {
    if (logged.size() > MAX_REMEMBERED) {
      logged.clear();
    }
    return logged.add(trace);
  }
}
