package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.JsonLimits;
import dev.lanekeeper.ledger.JsonObject.MalformedObjectException;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Streams a JSON array of objects, or reads a single object. Problems are reported with the record
 * number. Reading ends at the first syntax error. Not thread-safe.
 */
final class JsonRecordReader implements RecordReader {
  /** Consumes the object at the parser's current token and converts it to a record. */
  interface ObjectParser {
    ParsedRecord parse(Position position, JsonParser parser) throws MalformedObjectException;
  }

  private final Path file;
  private final ObjectParser objects;
  private final JsonTextBuffer text;
  private final JsonParser parser;
  private boolean started;
  private boolean single;
  private boolean ended;
  private long count;

  JsonRecordReader(Path file, JsonTextBuffer text, JsonFactory parsers, ObjectParser objects) {
    this.file = file;
    this.text = text;
    this.parser = parsers.createParser(ObjectReadContext.empty(), text);
    this.objects = objects;
  }

  @Override
  public Optional<ParsedRecord> next() throws IOException {
    if (ended) {
      return Optional.empty();
    }
    try {
      JsonToken token = parser.nextToken();
      if (!started) {
        started = true;
        if (token == null) {
          ended = true;
          return Optional.empty();
        }
        single = token != JsonToken.START_ARRAY;
        token = single ? token : parser.nextToken();
      } else if (single || token == JsonToken.END_ARRAY) {
        return atEnd(token);
      }
      return token == JsonToken.END_ARRAY ? atEnd(token) : Optional.of(record(token));
    } catch (UnexpectedEndOfInputException _) {
      return malformed("the JSON has no end; is the file cut off?");
    } catch (JacksonIOException failure) {
      if (failure.getCause() instanceof MalformedTextException malformed) {
        ended = true;
        return Optional.of(malformed.toRecord(file));
      }
      throw failure.getCause();
    } catch (JacksonException malformed) {
      return malformed(JsonLimits.describe(malformed));
    }
  }

  private ParsedRecord record(JsonToken token) {
    count++;
    text.startRecord(parser);
    Position position = currentPosition();
    if (token != JsonToken.START_OBJECT) {
      parser.skipChildren();
      return new ParsedRecord.Invalid(position, "not a JSON object; write the record as an object");
    }
    try {
      return objects.parse(position, parser);
    } catch (MalformedObjectException malformed) {
      ended = count == 1 && malformed.isOtherData();
      return new ParsedRecord.Invalid(position, malformed.problem());
    }
  }

  private Optional<ParsedRecord> atEnd(JsonToken token) {
    ended = true;
    JsonToken trailing = token == JsonToken.END_ARRAY ? parser.nextToken() : token;
    return trailing == null
        ? Optional.empty()
        : malformed("text after the JSON; name a file with one object per line .jsonl");
  }

  private Optional<ParsedRecord> malformed(String problem) {
    ended = true;
    long line = Math.max(1, parser.currentLocation().getLineNr());
    return Optional.of(new ParsedRecord.Invalid(Position.ofLine(file, line), problem));
  }

  private Position currentPosition() {
    return new Position(file, parser.currentTokenLocation().getLineNr(), OptionalLong.of(count));
  }

  @Override
  public void close() {
    parser.close();
  }
}
