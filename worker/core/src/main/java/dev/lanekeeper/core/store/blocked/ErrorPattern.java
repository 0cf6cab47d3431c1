package dev.lanekeeper.core.store.blocked;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.IdText;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An error text without its variable parts, so that errors with one cause are equal. Immutable.
 *
 * @param text one line, with {@value #ANY} for ids, numbers, and quoted text outside JSON
 */
public record ErrorPattern(String text) {
  /** The placeholder for a variable part. */
  public static final String ANY = "*";

  /**
   * The pattern for a message whose payload an operator has corrected. The recorded error is not
   * used, because it belongs to the original payload.
   */
  public static final String CORRECTED = "corrected, and not processed since";

  private static final int MAX_LENGTH = 300;

  private static final Pattern SPACE = Pattern.compile("[\\s\\p{Cntrl}]+");

  /**
   * The characters of a word. Only letters with upper and lower case count, because most other
   * scripts, such as Chinese, put no space between a number and the words around it.
   */
  private static final String WORD = "[\\p{LC}\\p{N}]";

  private static final String WORD_START = "(?<!" + WORD + ")";
  private static final String WORD_END = "(?!" + WORD + ")";

  /** Matches the start of JSON. Its strings are kept, because they name the cause. */
  private static final Pattern JSON_START = Pattern.compile("[{\\[] ?\"");

  private static final Pattern DOUBLE_QUOTED = Pattern.compile("\"[^\"]*+\"");

  /** Matches other quoted text. An apostrophe inside a word does not start a quotation. */
  private static final Pattern QUOTED =
      Pattern.compile("`[^`]*+`|" + WORD_START + "'[^']*+'" + WORD_END);

  private static final Pattern UUID =
      Pattern.compile(
          WORD_START + "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}" + WORD_END);

  /** Matches a number, or a word that contains a digit, such as a hexadecimal id. */
  private static final Pattern WITH_DIGIT =
      Pattern.compile("(?<![\\p{LC}_])[\\p{LC}_]*+\\p{N}[\\p{LC}\\p{N}_]*+");

  /**
   * Matches adjacent placeholders, such as {@code *:*:*} for a time. They are merged into one,
   * because times, addresses and decimals vary in their number of parts.
   */
  private static final Pattern ADJACENT_PLACEHOLDERS = Pattern.compile("\\*(?:[-+.,:/]?\\*)++");

  /**
   * Matches HTTP statuses, constraint names, JSON pointers and source lines, which distinguish
   * causes although they look variable.
   */
  private static final Pattern SIGNIFICANT =
      Pattern.compile(
          WORD_START
              + "(?i:answered|HTTP(?:/[\\d.]+)?|status(?: ?code)?|response code)[ :=]+[1-5]\\d\\d"
              + WORD_END
              + "|\\bvalue at \"/[^\"]*\"|\\([\\p{L}\\w$ .-]+\\.java:\\d+\\)"
              + "|^\\[?[45]\\d\\d(?= [A-Z])"
              + "|(?i:\\b(?:constraint|for key|violation:)) (?:\"[^\"]*\"|`[^`]*`|'[^']*'|\\[[\\w.]+])");

  /** Matches an array index in a JSON pointer. */
  private static final Pattern INDEX = Pattern.compile("(?<=/)\\d+(?=[/\"])");

  /**
   * Matches H2's constraint violations, which put the constraint name and the offending values in
   * one pair of quotes. Only the name is kept.
   */
  private static final Pattern H2_VIOLATION =
      Pattern.compile("(violation: \"[\\w.]+)(?:[^\"]|\"\")*+\"");

  /**
   * Returns the error pattern of the held message that blocks a group. The pattern is empty if that
   * message has no error.
   */
  public static ErrorPattern of(BlockedGroup group) {
    if (group.isCorrected()) {
      return new ErrorPattern(CORRECTED);
    }
    return group
        .error()
        .map(error -> of(error, group.key().name()))
        .orElseGet(() -> new ErrorPattern(""));
  }

  /** Returns the pattern of an error's first line. The group's name counts as a variable part. */
  public static ErrorPattern of(String recorded, String messageGroup) {
    String text = SPACE.matcher(ErrorText.brief(recorded)).replaceAll(" ").strip();
    text = H2_VIOLATION.matcher(IdText.readable(text)).replaceAll("$1\"");
    Pattern ownName = Pattern.compile(WORD_START + Pattern.quote(messageGroup) + WORD_END);
    Matcher json = JSON_START.matcher(text);
    int jsonStart = json.find() ? json.start() : text.length();
    text =
        mask(
                text.substring(0, jsonStart),
                List.of(ownName, DOUBLE_QUOTED, QUOTED, UUID, WITH_DIGIT))
            + mask(text.substring(jsonStart), List.of(ownName, QUOTED, UUID, WITH_DIGIT));
    return new ErrorPattern(
        text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…");
  }

  /** Masks the variable parts of a text, but keeps the {@link #SIGNIFICANT} ones. */
  private static String mask(String text, List<Pattern> variables) {
    StringBuilder masked = new StringBuilder();
    Matcher significant = SIGNIFICANT.matcher(text);
    int end = 0;
    while (significant.find()) {
      masked
          .append(maskAll(text.substring(end, significant.start()), variables))
          .append(INDEX.matcher(significant.group()).replaceAll(ANY));
      end = significant.end();
    }
    return masked.append(maskAll(text.substring(end), variables)).toString();
  }

  private static String maskAll(String text, List<Pattern> variables) {
    String masked = text;
    for (Pattern variable : variables) {
      masked = variable.matcher(masked).replaceAll(ANY);
    }
    return ADJACENT_PLACEHOLDERS.matcher(masked).replaceAll(ANY);
  }
}
