package dev.lanekeeper.core.process.effect;

import dev.lanekeeper.api.MessageHandler;
import java.util.Locale;
import java.util.Optional;

/** Checks whether a handler's result can be stored. */
public final class HandlerResults {
  private HandlerResults() {}

  /**
   * Returns the result, or a placeholder if it cannot be stored. Does not fail, because the
   * handler's external call has already taken effect.
   */
  public static String storable(String result) {
    return problem(result).map(problem -> "(not stored: " + problem + ")").orElse(result);
  }

  /** Returns why a result cannot be stored, or empty if it can. */
  public static Optional<String> problem(String result) {
    if (result.length() > MessageHandler.MAX_RESULT_LENGTH) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "the handler's result has %d characters; at most %d can be stored",
              result.length(),
              MessageHandler.MAX_RESULT_LENGTH));
    }
    return result.indexOf('\0') >= 0
        ? Optional.of(
            "the handler's result contains a NUL character, which PostgreSQL does not store")
        : Optional.empty();
  }
}
