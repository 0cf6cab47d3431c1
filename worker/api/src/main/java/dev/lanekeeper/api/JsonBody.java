package dev.lanekeeper.api;

import dev.lanekeeper.api.internal.JsonTrees;
import java.math.BigDecimal;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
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
 * that names the pointer. Check optional values with {@link #has}.
 */
public final class JsonBody {
  private static final JsonTrees JSON =
      new JsonTrees(
          JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build());

  /** Arithmetic with a number such as {@code 1e999999999} would exhaust the heap. */
  private static final int MAX_DIGITS = 1_000;

  private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,500}(\\.\\d{1,500})?");

  private final JsonNode root;

  JsonBody(byte[] body) {
    try {
      root = JSON.read(body);
    } catch (JacksonException | NumberFormatException malformed) {
      // The parser's message quotes the body, which does not belong in logs.
      throw new RejectedMessageException(
          "the body is not valid JSON, or has a name twice in one object");
    }
  }

  /** Returns whether there is a value other than null. */
  public boolean has(String pointer) {
    JsonNode value = root.at(pointer);
    return !value.isMissingNode() && !value.isNull();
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

  /** Returns a boolean. */
  public boolean bool(String pointer) {
    return require(pointer, "true or false", JsonNode::isBoolean).booleanValue();
  }

  /** Returns the number of elements of an array. */
  public int size(String pointer) {
    return require(pointer, "an array", JsonNode::isArray).size();
  }

  private JsonNode require(String pointer, String expected, Predicate<JsonNode> isExpected) {
    JsonNode value = root.at(pointer);
    if (!isExpected.test(value)) {
      throw rejected(pointer, has(pointer) ? "is not " + expected : "is missing or null");
    }
    return value;
  }

  private static boolean isDecimal(JsonNode value) {
    return value.isNumber() || (value.isString() && DECIMAL.matcher(value.stringValue()).matches());
  }

  private static RejectedMessageException rejected(String pointer, String problem) {
    return new RejectedMessageException("the body's value at \"" + pointer + "\" " + problem);
  }
}
