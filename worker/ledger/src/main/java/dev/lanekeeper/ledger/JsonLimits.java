package dev.lanekeeper.ledger;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/** The limits of the JSON parsers, and the translation of their errors for users. Thread-safe. */
public final class JsonLimits {
  /**
   * The maximum number of characters in a record. The limit is higher than the maximum size of a
   * message.
   */
  public static final int MAX_RECORD_LENGTH = 8 * 1024 * 1024;

  public static final int MAX_KEY_LENGTH = StreamReadConstraints.DEFAULT_MAX_NAME_LEN;

  /** Creates parsers for ledgers, whose records are flat. */
  public static final JsonFactory LEDGER_PARSERS = factory(20);

  /**
   * Creates parsers for generic (non-ledger) data, with the same maximum nesting depth as the
   * worker's parser.
   */
  public static final JsonFactory GENERIC_PARSERS =
      factory(StreamReadConstraints.DEFAULT_MAX_DEPTH);

  private static final Pattern EXCEEDED_LIMIT =
      Pattern.compile("^(Document nesting|String|Number|Name).*maximum allowed \\((\\d+)");

  /** The parts of Jackson's messages that refer to its configuration. */
  private static final Pattern CONFIGURATION_HINT =
      Pattern.compile(
          "(: enable `| \\(consider enabling| \\(not recognized as one| \\(for \\w+ starting at"
              + "| \\(start marker at| -- suspect).*");

  private JsonLimits() {}

  private static JsonFactory factory(int maxDepth) {
    return JsonFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxStringLength(MAX_RECORD_LENGTH)
                .maxNestingDepth(maxDepth)
                .build())
        .build();
  }

  /** Describes a syntax error or an exceeded limit without naming Jackson's settings. */
  public static String describe(JacksonException failure) {
    if (failure.getCause() instanceof NumberFormatException) {
      return "a number has an exponent beyond " + Integer.MAX_VALUE + "; write it as a string";
    }
    String message = String.valueOf(failure.getOriginalMessage());
    Matcher limit = EXCEEDED_LIMIT.matcher(message);
    if (limit.find()) {
      String maximum = limit.group(2);
      return switch (limit.group(1)) {
        case "String" -> "a string has more than " + maximum + " characters; shorten it";
        case "Number" -> "a number has more than " + maximum + " digits; write it as a string";
        case "Name" -> "a key has more than " + maximum + " characters; shorten it";
        default -> "the JSON has more than " + maximum + " levels; write it less deeply nested";
      };
    }
    TokenStreamLocation location = failure.getLocation();
    return "invalid JSON: "
        + CONFIGURATION_HINT
            .matcher(message)
            .replaceFirst("")
            .replaceFirst("require enabling `.*", "are not allowed")
        + (location == null || location.getColumnNr() < 1
            ? ""
            : " (column " + location.getColumnNr() + ")");
  }
}
