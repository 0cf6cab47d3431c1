package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.LedgerRecordParser;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.NumberFormat;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The state shared by the readers of one file.
 *
 * @param name the file's name in error messages
 * @param numberFormats finds the number formats, other than the configured one, in which all
 *     amounts of the file are valid, so that an error message can suggest them
 * @param needsColumnNames finds out whether the file would lose a value if its columns without a
 *     name shared one field
 * @param notes collects notes about input in a nonstandard notation
 */
record ReadingContext(
    Path name,
    ReadingRules rules,
    Supplier<List<NumberFormat>> numberFormats,
    BooleanSupplier needsColumnNames,
    Notes notes) {

  LedgerRecordParser ledgerRecords() {
    return new LedgerRecordParser(rules.values(), numberFormats, notes);
  }
}
