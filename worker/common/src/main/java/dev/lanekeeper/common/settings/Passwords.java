package dev.lanekeeper.common.settings;

import java.util.regex.Pattern;

/**
 * Masks credentials in URLs before they are printed, such as {@code //user:password@host}, {@code
 * ?password=}, {@code ;PASSWORD=} and {@code ?token=}. Masks the rest of the line after such a
 * parameter, because drivers disagree on where a value ends. Stateless.
 */
public final class Passwords {
  private static final Pattern USER_INFO = Pattern.compile("(//[^/?\\s:@]*):[^\\s?]*@");
  private static final Pattern SECRET_PARAMETER =
      Pattern.compile(
          "(?i)((?:password|passwd|pwd|secret|token|api[-_]?key|signature)\\w*\\s*=)(?!\\*\\*\\*).*");

  private Passwords() {}

  /** Returns the text with three asterisks in place of each password. */
  public static String masked(String text) {
    String withoutUserInfo = USER_INFO.matcher(text).replaceAll("$1:***@");
    return SECRET_PARAMETER.matcher(withoutUserInfo).replaceAll("$1***");
  }
}
