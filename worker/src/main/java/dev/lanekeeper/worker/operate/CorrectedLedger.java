package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.internal.TextFiles;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.ledger.JsonObject;
import dev.lanekeeper.ledger.JsonObjectParser;
import dev.lanekeeper.ledger.LedgerObjectParser;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.LedgerRecordParser;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.ledger.ValueRules;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a corrected ledger in JSON Lines with the parser of the producer-tool's {@code replay}
 * command. Not thread-safe.
 */
final class CorrectedLedger {
  private final Path file;
  private final LedgerObjectParser parser;
  private final Problems problems;

  /**
   * The number of records read so far for each order. A record without a sequence number gets its
   * position among the records of its order.
   */
  private final Map<String, Long> counts = new HashMap<>();

  CorrectedLedger(Path file, Problems problems) {
    this.file = file;
    this.problems = problems;
    Notes notes = new Notes();
    this.parser =
        new LedgerObjectParser(
            new LedgerRecordParser(ValueRules.of(NumberFormat.DOT), List::of, notes), notes);
  }

  /** Receives a record with its sequence number and line number. */
  interface RecordConsumer {
    void read(LedgerRecord record, long sequence, long line);
  }

  /**
   * Reads the whole file, and reports each invalid line.
   *
   * @param orders the ids of the orders whose records are passed to {@code consumer}; other records
   *     are only validated
   * @throws NotPossibleException if the file is not in UTF-8
   */
  void forEach(Set<String> orders, RecordConsumer consumer) throws IOException {
    long lineNumber = 0;
    try (BufferedReader lines = TextFiles.newReader(file)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        lineNumber++;
        Optional<LedgerRecord> record =
            parse(line, lineNumber).filter(valid -> orders.contains(valid.orderId()));
        if (record.isPresent()) {
          long count = counts.merge(record.get().orderId(), 1L, Long::sum);
          consumer.read(record.get(), record.get().sequence().orElse(count), lineNumber);
        }
      }
    } catch (CharacterCodingException notUtf8) {
      throw new NotPossibleException(file + ": " + TextFiles.describe(notUtf8));
    }
  }

  private Optional<LedgerRecord> parse(String line, long lineNumber) {
    if (line.isBlank()) {
      return Optional.empty();
    }
    try {
      ParsedRecord parsed =
          parser.parse(Position.ofLine(file, lineNumber), JsonObjectParser.parse(line));
      if (parsed instanceof ParsedRecord.Valid valid) {
        return Optional.of(LedgerRecord.of(valid.record()));
      }
      if (parsed instanceof ParsedRecord.Invalid invalid) {
        invalid.problems().forEach(problem -> problems.add(lineNumber, problem));
      }
    } catch (JsonObject.MalformedObjectException malformed) {
      problems.add(lineNumber, malformed.problem());
    }
    return Optional.empty();
  }

  /** Receives the problems of a file. */
  interface Problems {
    void add(long line, String problem);
  }
}
