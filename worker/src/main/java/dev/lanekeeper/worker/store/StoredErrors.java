package dev.lanekeeper.worker.store;

import dev.lanekeeper.core.config.CoreSettings;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parts of a held message's error on which advice depends. They are a stored format: rows of
 * released versions contain them, so they must not change. Stateless.
 */
public final class StoredErrors {
  private static final String DEDUP_KEY = CoreSettings.DEDUP_KEY.name().toString();
  private static final String ANSWERED = " answered ";
  private static final Pattern HTTP_ANSWER =
      Pattern.compile("https?://\\S+" + ANSWERED + "(\\d{3})\\b");

  private StoredErrors() {}

  /** Returns the start of the error for an HTTP response. */
  public static String httpAnswer(URI target, int status) {
    return target.getScheme()
        + "://"
        + target.getAuthority()
        + target.getPath()
        + ANSWERED
        + status;
  }

  /** Returns the status of an error that contains an {@link #httpAnswer}. */
  public static Optional<Integer> httpStatus(String error) {
    return HTTP_ANSWER
        .matcher(error)
        .results()
        .findFirst()
        .map(match -> Integer.valueOf(match.group(1)));
  }

  /** Returns whether an error names the rule for dedup keys. */
  public static boolean namesDedupKey(String error) {
    return error.contains(DEDUP_KEY);
  }
}
