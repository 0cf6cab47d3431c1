package dev.lanekeeper.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates ids, which must not be blank or contain control characters. Ids are compared byte for
 * byte, so surrounding white space and look-alike letters are significant.
 */
final class Identifier {
  /** Scientific notation. Without a fraction or a plus sign, the id could be hexadecimal. */
  private static final Pattern ROUNDED =
      Pattern.compile(" *\\d(?:[.,]\\d+[eE]\\+?|[eE]\\+)\\d{1,3} *");

  private Identifier() {}

  /** Adds a suspicion if an id seems to have lost digits. */
  static void noteIfRounded(String field, @Nullable String id, Position position, Notes notes) {
    if (id != null && ROUNDED.matcher(id).matches()) {
      notes.addSuspicion(
          position,
          "rounded " + field,
          () ->
              field
                  + " "
                  + ValueQuoter.quote(id)
                  + " looks like a number that a spreadsheet has rounded, so different ids may have become one; export the column again as text");
    }
  }

  static String parse(String field, String text, int maxBytes) throws FieldException {
    if (isVisibleAscii(text) && text.length() <= maxBytes) {
      return text;
    }
    if (text.codePoints().allMatch(Identifier::isSpace)) {
      throw problem(field, text, "blank; an id has visible characters");
    }
    if (text.codePoints().anyMatch(Character::isISOControl)) {
      boolean onlyPadding = WhiteSpace.strip(text).codePoints().noneMatch(Character::isISOControl);
      throw problem(
          field,
          text,
          onlyPadding
              ? "control character around the id; add --id-spaces remove"
              : "control character; leave it out");
    }
    if (ValueQuoter.hasUnpairedSurrogate(text)) {
      throw problem(field, text, "half a surrogate pair, which is no character");
    }
    int bytes = text.getBytes(UTF_8).length;
    if (bytes > maxBytes) {
      throw problem(
          field,
          text,
          String.format(Locale.ROOT, "%d bytes in UTF-8; at most %d", bytes, maxBytes));
    }
    return text;
  }

  /** Returns whether a text is visible ASCII, which needs no further character checks. */
  private static boolean isVisibleAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) <= ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return !text.isEmpty();
  }

  private static boolean isSpace(int codePoint) {
    return Character.isWhitespace(codePoint) || Character.isSpaceChar(codePoint);
  }

  private static FieldException problem(String field, String text, String problem) {
    return new FieldException(field + " " + ValueQuoter.quote(text) + ": " + problem);
  }
}
