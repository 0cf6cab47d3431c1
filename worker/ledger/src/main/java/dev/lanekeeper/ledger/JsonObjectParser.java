package dev.lanekeeper.ledger;

import dev.lanekeeper.ledger.JsonObject.MalformedObjectException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/** Reads JSON objects. Thread-safe. */
public final class JsonObjectParser {

  private JsonObjectParser() {}

  /** Parses a line that contains exactly one object. */
  public static JsonObject parse(String line) throws MalformedObjectException {
    return parse(line, JsonLimits.LEDGER_PARSERS);
  }

  public static JsonObject parse(String line, JsonFactory parsers) throws MalformedObjectException {
    try (JsonParser parser = parsers.createParser(ObjectReadContext.empty(), line)) {
      JsonToken first = parser.nextToken();
      if (first != JsonToken.START_OBJECT) {
        throw new MalformedObjectException(
            first == JsonToken.START_ARRAY
                ? "a JSON array; write one object per line, or name the file .json"
                : "not a JSON object; write one object per line");
      }
      JsonObject object = read(parser);
      if (parser.nextToken() != null) {
        throw new MalformedObjectException(
            String.format(
                Locale.ROOT,
                "text after the object (column %d); write one object per line",
                parser.currentTokenLocation().getColumnNr()));
      }
      return object;
    } catch (UnexpectedEndOfInputException _) {
      throw new MalformedObjectException(
          "the object has no end; is the file cut off, or the object on several lines?");
    } catch (JacksonException malformed) {
      throw new MalformedObjectException(JsonLimits.describe(malformed));
    }
  }

  /**
   * Reads the object at the parser's current token to its end.
   *
   * @throws MalformedObjectException with the object's first problem
   */
  public static JsonObject read(JsonParser parser) throws MalformedObjectException {
    List<String> problems = new ArrayList<>();
    JsonObject object = read(parser, problems);
    if (!problems.isEmpty()) {
      throw new MalformedObjectException(problems.getFirst());
    }
    return object;
  }

  private static JsonObject read(JsonParser parser, List<String> problems) {
    JsonObject object =
        new JsonObject(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      if (object.names().put(name, true) != null) {
        problems.add("key '" + name + "' appears twice; leave one out");
      }
      readValue(object, name, parser.nextToken(), parser, problems);
    }
    return object;
  }

  private static void readValue(
      JsonObject object, String name, JsonToken token, JsonParser parser, List<String> problems) {
    switch (token) {
      case VALUE_STRING -> {
        if (!parser.getString().isEmpty()) {
          object.scalars().put(name, new RawValue(parser.getString(), RawValue.Kind.TEXT));
        }
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
          object.scalars().put(name, new RawValue(parser.getString(), RawValue.Kind.NUMBER));
      case VALUE_TRUE, VALUE_FALSE ->
          object.scalars().put(name, new RawValue(parser.getString(), RawValue.Kind.BOOLEAN));
      case START_OBJECT -> object.nested().put(name, read(parser, problems));
      case START_ARRAY -> {
        parser.skipChildren();
        object.nested().put(name, new JsonObject(Map.of(), Map.of(), Map.of()));
      }
      case VALUE_NULL,
          END_OBJECT,
          END_ARRAY,
          PROPERTY_NAME,
          VALUE_EMBEDDED_OBJECT,
          NOT_AVAILABLE -> {}
    }
  }
}
