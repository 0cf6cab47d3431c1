package dev.lanekeeper.common.settings;

import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks credentials in URLs before they are printed, such as {@code //user:password@host}, {@code
 * ?password=}, {@code ;PASSWORD=} and {@code ?token=}. Masks the rest of the line after such a
 * parameter, because drivers disagree on where a value ends. Stateless.
 */
public final class Passwords {
  /** Other brackets enclose a list of MySQL's hosts, which can have passwords. */
  private static final String IPV6_ADDRESS = "\\[[\\p{XDigit}:.]+(?:%\\w+)?]";

  /** A bracket ends a port only in such a list. */
  private static final String PORT = "\\d+[/?,;]|(?<=//\\[[^/\\s]{1,255})\\d+]";

  /** A password may contain a question mark, unless it begins like a port before a query. */
  private static final Pattern USER_INFO =
      Pattern.compile("//(?:" + IPV6_ADDRESS + "|[^/?\\s:])*+:((?!" + PORT + ")\\S*|[^\\s?]*)@");

  private static final Pattern SECRET_PARAMETER =
      Pattern.compile(
          "(?i)(?:password|passwd|pwd|secret|token|api[-_]?key|signature)\\w*\\s*=(?!\\*\\*\\*)(.*)");

  private Passwords() {}

  /** Returns the text with three asterisks in place of each password. */
  public static String masked(String text) {
    // Both patterns read the original text, because masking one match can hide the start of
    // another.
    List<MatchResult> secrets =
        Stream.of(USER_INFO, SECRET_PARAMETER)
            .flatMap(pattern -> pattern.matcher(text).results())
            .sorted(Comparator.comparingInt(secret -> secret.start(1)))
            .toList();
    StringBuilder masked = new StringBuilder();
    int position = 0;
    for (MatchResult secret : secrets) {
      if (secret.start(1) > position) {
        masked.append(text, position, secret.start(1)).append("***");
      }
      position = Math.max(position, secret.end(1));
    }
    return masked.append(text.substring(position)).toString();
  }
}
