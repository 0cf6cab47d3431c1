package dev.lanekeeper.api.internal;

import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes JSON trees with Jackson's parser and generator. Thread-safe.
 *
 * <p>Code that runs inside an application must use this class instead of a mapper and of {@link
 * JsonNode#toString}, which creates one. A mapper of Jackson 3 needs a recent version of
 * jackson-annotations, but applications manage that version for their Jackson 2.
 */
public final class JsonTrees {
  /** The instance for standard JSON. */
  public static final JsonTrees STANDARD = new JsonTrees(new JsonFactory());

  /**
   * Escapes everything except ASCII. A lone surrogate cannot be encoded in UTF-8, but it can be
   * escaped.
   */
  public static final JsonTrees ASCII =
      new JsonTrees(JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build());

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final JsonFactory factory;

  public JsonTrees(JsonFactory factory) {
    this.factory = factory;
  }

  /**
   * Reads one value, whose numbers keep all their digits.
   *
   * @return a missing node if the input is empty
   * @throws JacksonException if the input is invalid, or continues after the value
   */
  public JsonNode read(byte[] json) {
    return readAll(factory.createParser(ObjectReadContext.empty(), json));
  }

  /** Reads text like {@link #read(byte[])}. */
  public JsonNode read(String json) {
    return readAll(factory.createParser(ObjectReadContext.empty(), json));
  }

  /** Returns a value as compact text, with its members in their order. */
  public String text(JsonNode value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = factory.createGenerator(ObjectWriteContext.empty(), text)) {
      write(generator, value);
    }
    return text.toString();
  }

  /** Returns a value like {@link #text}, in UTF-8. */
  public byte[] bytes(JsonNode value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator generator = factory.createGenerator(ObjectWriteContext.empty(), bytes)) {
      write(generator, value);
    }
    return bytes.toByteArray();
  }

  /** Returns a text as a JSON string. */
  public String quoted(String text) {
    return text(NODES.stringNode(text));
  }

  /** Returns an object whose members are strings. */
  public static ObjectNode object(Map<String, String> members) {
    ObjectNode object = NODES.objectNode();
    members.forEach(object::put);
    return object;
  }

  /** Returns the members of an object as strings; the inverse of {@link #object}. */
  public static Map<String, String> strings(JsonNode object) {
    Map<String, String> members = new LinkedHashMap<>();
    object.forEachEntry((name, value) -> members.put(name, value.asString()));
    return members;
  }

  private static JsonNode readAll(JsonParser parser) {
    try (parser) {
      if (parser.nextToken() == null) {
        return NODES.missingNode();
      }
      JsonNode value = readValue(parser);
      if (parser.nextToken() != null) {
        throw new StreamReadException(parser, "Trailing token found after the value");
      }
      return value;
    }
  }

  /** Reads the value at the current token. The parser limits the depth of the recursion. */
  private static JsonNode readValue(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
          parser.nextToken();
          object.set(name, readValue(parser));
        }
        yield object;
      }
      case START_ARRAY -> {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          array.add(readValue(parser));
        }
        yield array;
      }
      case VALUE_STRING -> NODES.stringNode(parser.getString());
      case VALUE_NUMBER_INT -> readInteger(parser);
      case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDecimalValue());
      case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
      case VALUE_NULL -> NODES.nullNode();
      case END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE ->
          throw new StreamReadException(parser, "Expected a value");
    };
  }

  private static JsonNode readInteger(JsonParser parser) {
    JsonParser.NumberType type = parser.getNumberType();
    if (type == JsonParser.NumberType.INT) {
      return NODES.numberNode(parser.getIntValue());
    }
    return type == JsonParser.NumberType.LONG
        ? NODES.numberNode(parser.getLongValue())
        : NODES.numberNode(parser.getBigIntegerValue());
  }

  private static void write(JsonGenerator generator, JsonNode value) {
    switch (value.getNodeType()) {
      case OBJECT -> {
        generator.writeStartObject();
        value.forEachEntry((name, member) -> write(generator.writeName(name), member));
        generator.writeEndObject();
      }
      case ARRAY -> {
        generator.writeStartArray();
        value.forEach(element -> write(generator, element));
        generator.writeEndArray();
      }
      case STRING -> generator.writeString(value.stringValue());
      case NUMBER -> generator.writeNumber(value.numberValue().toString());
      case BOOLEAN -> generator.writeBoolean(value.booleanValue());
      case NULL, MISSING -> generator.writeNull();
      case BINARY, POJO ->
          throw new IllegalArgumentException("not a JSON value: " + value.getNodeType());
    }
  }
}
