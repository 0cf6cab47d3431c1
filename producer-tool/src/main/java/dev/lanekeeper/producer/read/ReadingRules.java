package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.ledger.ValueRules;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The options that decide how the files of a run are read. Immutable.
 *
 * @param encoding the encoding of files without a byte order mark
 * @param format the format of all files; empty to use their extensions
 * @param quoting whether double quotes enclose CSV fields; empty to assume so, and to suspect
 *     fields that seem to contain whole rows
 * @param values the rules for ambiguous values
 * @param genericData the field mapping for generic (non-ledger) data; empty for ledgers
 * @param newestFirst whether to read files backwards; empty to refuse files that begin with the
 *     newest record
 * @param keepsFileOrder whether a file may be older than the files before it
 * @param strict whether input in a nonstandard notation is refused
 * @param acceptsSuspect whether input that seems to be broken is read
 * @param earlier what earlier runs have sent
 */
public record ReadingRules(
    Charset encoding,
    Optional<InputFormat> format,
    Optional<Boolean> quoting,
    ValueRules values,
    Optional<FieldMapping> genericData,
    Optional<Boolean> newestFirst,
    boolean keepsFileOrder,
    boolean strict,
    boolean acceptsSuspect,
    EarlierRuns earlier) {
  public static final ReadingRules DEFAULT =
      new ReadingRules(StandardCharsets.UTF_8, Optional.empty(), NumberFormat.DOT);

  /** Creates the default rules for ledgers. */
  public ReadingRules(Charset encoding, Optional<InputFormat> format, NumberFormat numbers) {
    this(encoding, format, numbers, Optional.empty());
  }

  /** Creates the default rules for ledgers or generic data. */
  public ReadingRules(
      Charset encoding,
      Optional<InputFormat> format,
      NumberFormat numbers,
      Optional<FieldMapping> genericData) {
    this(
        encoding,
        format,
        Optional.empty(),
        ValueRules.of(numbers),
        genericData,
        Optional.empty(),
        false,
        false,
        false,
        EarlierRuns.NONE);
  }

  /** Returns a copy with another number format. */
  ReadingRules with(NumberFormat numbers) {
    return new ReadingRules(
        encoding,
        format,
        quoting,
        values.with(numbers),
        genericData,
        newestFirst,
        keepsFileOrder,
        strict,
        acceptsSuspect,
        earlier);
  }
}
