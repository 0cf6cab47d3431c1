package dev.lanekeeper.producer.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.JsonLimits;
import dev.lanekeeper.ledger.JsonObject.MalformedObjectException;
import dev.lanekeeper.ledger.JsonObjectParser;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses JSON objects as generic (non-ledger) records, using the original JSON text as the message
 * body. Not thread-safe.
 */
final class GenericLineParser implements JsonLinesRecordReader.LineParser {
  private final FieldMapping fields;
  private final ReadingContext context;

  GenericLineParser(FieldMapping fields, ReadingContext context) {
    this.fields = fields;
    this.context = context;
  }

  @Override
  public ParsedRecord parse(Position position, String line) throws MalformedObjectException {
    String json = line.strip();
    if (json.startsWith("[")) {
      throw new MalformedObjectException("a JSON array; write one object per line");
    }
    byte[] body = json.getBytes(UTF_8);
    if (object(json, body) instanceof ObjectNode record) {
      return fields.parse(position, record, body, context.rules().values(), context.notes());
    }
    throw new MalformedObjectException("not a JSON object; write one object per line");
  }

  private static JsonNode object(String json, byte[] body) throws MalformedObjectException {
    try {
      return CanonicalJson.read(body);
    } catch (JacksonException malformed) {
      // The JSON is malformed. Parse it again with JsonObjectParser, which throws a more helpful
      // exception for most errors.
      JsonObjectParser.parse(json, JsonLimits.GENERIC_PARSERS);
      throw new MalformedObjectException(JsonLimits.describe(malformed));
    }
  }
}
