package dev.lanekeeper.api;

import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.api.internal.UnexpectedBodyException;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;

/**
 * The JSON body of a message, whose values are read by JSON pointer (RFC 6901). Immutable.
 *
 * <pre>{@code
 * JsonBody order = message.json();
 * BigDecimal price = order.decimal("/items/0/price");
 * }</pre>
 *
 * <p>A value that is missing, null or of another type causes a {@link RejectedMessageException}
 * that names the pointer. Check optional values with {@link #has} or {@link #isEmpty}.
 */
public final class JsonBody {
  private static final JsonFactory PARSERS =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
  private static final JsonTrees JSON = new JsonTrees(PARSERS);

  /** Arithmetic with a number such as {@code 1e999999999} would exhaust the heap. */
  private static final int MAX_DIGITS = 1_000;

  private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,500}(\\.\\d{1,500})?");

  private static final String TIMESTAMP_EXAMPLE = "; a valid timestamp is 2026-03-08T09:30:15Z";

  private static final Pattern UTC_NAME = Pattern.compile("(?i)(UTC|GMT)$");
  private static final Pattern SPACE_BEFORE_OFFSET = Pattern.compile(" (?=[Zz+-])");

  /** Reads ISO 8601 with an optional offset, such as Z, +08:00, +0800 or +08. */
  private static final DateTimeFormatter TIMESTAMP =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendPattern("[XXX][X]")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private final JsonNode root;

  JsonBody(byte[] body) {
    try {
      root = JSON.read(body);
    } catch (StreamConstraintsException tooLarge) {
      StreamReadConstraints limits = PARSERS.streamReadConstraints();
      throw new UnexpectedBodyException(
          String.format(
              Locale.ROOT,
              "the body exceeds a limit of json(): %d levels, numbers of %d digits, or names of %d"
                  + " bytes; read body() with a parser of your own",
              limits.getMaxNestingDepth(),
              limits.getMaxNumberLength(),
              limits.getMaxNameLength()));
    } catch (JacksonException | NumberFormatException malformed) {
      // The parser's message quotes the body, which does not belong in logs.
      throw new UnexpectedBodyException(
          "the body is not valid JSON, or has a name twice in one object");
    }
  }

  /** Returns whether there is a value other than null. */
  public boolean has(String pointer) {
    JsonNode value = root.at(pointer);
    return !value.isMissingNode() && !value.isNull();
  }

  /**
   * Returns whether a value is missing, null or a blank string, as an empty cell of a CSV file is.
   */
  public boolean isEmpty(String pointer) {
    JsonNode value = root.at(pointer);
    return !has(pointer) || (value.isString() && value.stringValue().isBlank());
  }

  /** Returns a string. */
  public String text(String pointer) {
    return require(pointer, "a string", JsonNode::isString).stringValue();
  }

  /** Returns a number with all its digits. It may be written as a string, such as "12.30". */
  public BigDecimal decimal(String pointer) {
    JsonNode value = require(pointer, "a number", JsonBody::isDecimal);
    BigDecimal number =
        value.isNumber() ? value.decimalValue() : new BigDecimal(value.stringValue());
    if (Math.abs((long) number.scale()) > MAX_DIGITS) {
      throw rejected(pointer, "has too many digits");
    }
    return number;
  }

  /** Returns a whole number. It may be written as a string, such as "12". */
  public long integer(String pointer) {
    try {
      return decimal(pointer).longValueExact();
    } catch (ArithmeticException inexact) {
      throw rejected(pointer, "is not a whole number of 64 bits");
    }
  }

  /**
   * Returns a boolean. It may be written as in exports: "true", "t" or 1, and "false", "f" or 0, in
   * any case.
   */
  public boolean bool(String pointer) {
    return switch (root.at(pointer).asString("").toLowerCase(Locale.ROOT)) {
      case "true", "t", "1" -> true;
      case "false", "f", "0" -> false;
      default -> throw unexpected(pointer, "true or false");
    };
  }

  /**
   * Returns a timestamp that has an offset, such as "2026-03-08T09:30:00Z", "2026-03-08 09:30:00
   * UTC" or "2026-03-08 17:30:00+08".
   */
  public OffsetDateTime timestamp(String pointer) {
    if (parseTimestamp(pointer) instanceof OffsetDateTime time) {
      return time;
    }
    throw rejected(
        pointer, "has no offset; read it with timestamp(pointer, zone)" + TIMESTAMP_EXAMPLE);
  }

  /**
   * Returns a timestamp that may lack an offset, such as "2026-03-08 17:30:00".
   *
   * @param zone the zone of a value without an offset. Around a change of the clocks, the rules of
   *     {@link LocalDateTime#atZone} apply
   */
  public OffsetDateTime timestamp(String pointer, ZoneId zone) {
    TemporalAccessor parsed = parseTimestamp(pointer);
    return parsed instanceof OffsetDateTime time
        ? time
        : LocalDateTime.from(parsed).atZone(zone).toOffsetDateTime();
  }

  /** Returns the number of elements of an array. */
  public int size(String pointer) {
    return require(pointer, "an array", JsonNode::isArray).size();
  }

  private TemporalAccessor parseTimestamp(String pointer) {
    String text = UTC_NAME.matcher(root.at(pointer).asString("")).replaceFirst("Z");
    try {
      return TIMESTAMP.parseBest(
          SPACE_BEFORE_OFFSET.matcher(text).replaceFirst("").replace(' ', 'T'),
          OffsetDateTime::from,
          LocalDateTime::from);
    } catch (DateTimeParseException malformed) {
      if (isDecimal(root.at(pointer))) {
        throw rejected(
            pointer,
            "is not a timestamp but a number, whose unit is unknown; if it counts milliseconds, read it with Instant.ofEpochMilli(body.integer(pointer))"
                + TIMESTAMP_EXAMPLE);
      }
      throw rejected(
          pointer, mismatch(pointer, "a timestamp with date and time") + TIMESTAMP_EXAMPLE);
    }
  }

  private JsonNode require(String pointer, String expected, Predicate<JsonNode> isExpected) {
    JsonNode value = root.at(pointer);
    if (!isExpected.test(value)) {
      throw unexpected(pointer, expected);
    }
    return value;
  }

  private static boolean isDecimal(JsonNode value) {
    return value.isNumber() || (value.isString() && DECIMAL.matcher(value.stringValue()).matches());
  }

  private RejectedMessageException unexpected(String pointer, String expected) {
    return rejected(pointer, mismatch(pointer, expected));
  }

  private String mismatch(String pointer, String expected) {
    if (!has(pointer)) {
      return "is missing or null";
    }
    return "is not " + expected + (isEmpty(pointer) ? ", but empty; test it with isEmpty" : "");
  }

  private static RejectedMessageException rejected(String pointer, String problem) {
    return new UnexpectedBodyException("the body's value at \"" + pointer + "\" " + problem);
  }
}
