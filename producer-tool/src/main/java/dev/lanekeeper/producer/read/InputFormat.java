package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.JsonLimits;
import dev.lanekeeper.ledger.JsonObjectParser;
import dev.lanekeeper.ledger.LedgerObjectParser;
import dev.lanekeeper.producer.read.JsonLinesRecordReader.LineParser;
import java.io.Reader;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The formats of ledger files that can be read. */
public enum InputFormat {
  /**
   * CSV with a header, in the form of RFC 4180 or a spreadsheet variant; see {@link CsvDialect}.
   */
  CSV {
    @Override
    RecordReader read(ReadingContext context, Reader reader) {
      return new CsvRecordReader(
          context,
          reader,
          context
              .rules()
              .genericData()
              .<CsvRowParser>map(fields -> new GenericRowParser(fields, context))
              .orElseGet(() -> new LedgerRowParser(context)));
    }
  },
  /** One JSON object per line: a record, or a CloudEvent that contains one. */
  JSONL {
    @Override
    RecordReader read(ReadingContext context, Reader reader) {
      return new JsonLinesRecordReader(
          context.name(),
          reader,
          context
              .rules()
              .genericData()
              .<LineParser>map(fields -> new GenericLineParser(fields, context))
              .orElseGet(() ->
                  ledgerLines(new LedgerObjectParser(context.ledgerRecords(), context.notes()))));
    }

    private LineParser ledgerLines(LedgerObjectParser records) {
      return (position, line) -> records.parse(position, JsonObjectParser.parse(line));
    }
  },
  /**
   * A JSON array of records or CloudEvents, or a single object, with any line breaks and
   * indentation.
   */
  JSON {
    @Override
    RecordReader read(ReadingContext context, Reader reader) {
      return context
          .rules()
          .genericData()
          .map(fields ->
              genericObjects(context.name(), reader, new GenericLineParser(fields, context)))
          .orElseGet(() -> ledgerObjects(context, reader));
    }

    private RecordReader genericObjects(Path file, Reader reader, GenericLineParser records) {
      JsonTextBuffer text = new JsonTextBuffer(reader);
      return new JsonRecordReader(
          file,
          text,
          JsonLimits.GENERIC_PARSERS,
          (position, parser) -> records.parse(position, text.readRecord(parser)));
    }

    private RecordReader ledgerObjects(ReadingContext context, Reader reader) {
      LedgerObjectParser records = new LedgerObjectParser(context.ledgerRecords(), context.notes());
      return new JsonRecordReader(
          context.name(),
          new JsonTextBuffer(reader),
          JsonLimits.LEDGER_PARSERS,
          (position, parser) -> records.parse(position, JsonObjectParser.read(parser)));
    }
  };

  abstract RecordReader read(ReadingContext context, Reader reader);

  /** Returns the format for a file's extension, ignoring a final {@code .gz}. */
  static Optional<InputFormat> ofName(Path file) {
    String name = file.toString().toLowerCase(Locale.ROOT);
    if (name.endsWith(".gz")) {
      name = name.substring(0, name.length() - 3);
    }
    if (name.endsWith(".csv")) {
      return Optional.of(CSV);
    }
    if (name.endsWith(".jsonl") || name.endsWith(".ndjson")) {
      return Optional.of(JSONL);
    }
    return name.endsWith(".json") ? Optional.of(JSON) : Optional.empty();
  }
}
