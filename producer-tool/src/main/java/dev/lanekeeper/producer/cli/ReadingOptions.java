package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.ledger.Cleanup;
import dev.lanekeeper.ledger.DateFormat;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.ledger.RepeatedHour;
import dev.lanekeeper.ledger.TimeRules;
import dev.lanekeeper.ledger.ValueRules;
import dev.lanekeeper.producer.journal.Destination;
import dev.lanekeeper.producer.journal.EarlierReceipts;
import dev.lanekeeper.producer.read.EarlierRuns;
import dev.lanekeeper.producer.read.InputFormat;
import dev.lanekeeper.producer.read.ReadingRules;
import dev.lanekeeper.program.help.InSection;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** A picocli mixin with the options that decide how ambiguous files are read. */
@InSection(Section.INPUT_FILES)
final class ReadingOptions {
  @Option(
      names = "--input-format",
      paramLabel = "INPUT_FORMAT",
      description =
          "The format of all files: ${COMPLETION-CANDIDATES}. It is required for standard input. Default: the format that each file name shows.")
  private @Nullable InputFormat format;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "The character encoding of files without a byte order mark. Default: UTF-8.")
  private Charset encoding = StandardCharsets.UTF_8;

  @Option(
      names = "--quoting",
      negatable = true,
      fallbackValue = "true",
      description =
          "Double quotes enclose CSV fields. With --no-quoting, they are ordinary characters, as in many tab-separated reports. Default: on, but a field that seems to contain whole rows is refused.")
  private @Nullable Boolean quoting;

  @Option(
      names = "--number-format",
      paramLabel = "NUMBER_FORMAT",
      defaultValue = "dot",
      description =
          "How ledgers write amounts: dot (1234.56), comma (1234,56), dot-grouped (1,234.56) or comma-grouped (1.234,56). JSON numbers are not affected. Other data is not converted, so it takes only dot. Default: ${DEFAULT-VALUE}.")
  private NumberFormat numbers = NumberFormat.DOT;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description =
          "For ledgers: the time zone of times without an offset, such as Europe/Berlin. Without this option, such times are refused.")
  private @Nullable ZoneId zone;

  @Option(
      names = "--repeated-hour",
      paramLabel = "CHOICE",
      description =
          "How to read a time that exists twice in --time-zone, because clocks go back: earlier, later or file-order. With file-order, the later hour begins where the file's times jump back. Without this option, such times are refused.")
  private @Nullable RepeatedHour repeatedHour;

  @Option(
      names = "--date-format",
      paramLabel = "PATTERN",
      converter = DateFormatConverter.class,
      description =
          "How the files write dates that do not begin with the year, such as dd/MM/yyyy or MM/dd/yyyy. Without this option, such dates are refused in ledgers. In other data, it only helps to detect the order of the records.")
  private @Nullable DateFormat dates;

  @Option(
      names = "--id-spaces",
      paramLabel = "ID_SPACES",
      description =
          "What to do with spaces and tabs around IDs: keep or remove. Without this option, spaces are kept and tabs are refused. A ledger record is also refused if its other values have spaces too.")
  private @Nullable Cleanup idSpaces;

  @Option(
      names = "--backticks",
      paramLabel = "BACKTICKS",
      description =
          "What to do with a backtick before a CSV value: keep or remove. Removing it changes IDs, so keep it if such records were sent before. Without this option, it is kept with a warning if the record is valid with it.")
  private @Nullable Cleanup backticks;

  @Option(
      names = "--nulls",
      paramLabel = "NULLS",
      description =
          "What to do with the CSV values NULL and \\N: keep or remove. With remove, they are missing values. Without this option, they are kept as text if the record is valid with them, with a warning for IDs.")
  private @Nullable Cleanup nulls;

  @Option(
      names = "--newest-first",
      negatable = true,
      fallbackValue = "true",
      description =
          "Read each file from its last record to its first. This keeps the file in memory. With --no-newest-first, the times in a file may decrease. Without either, such a file is refused if its records are numbered by position.")
  private @Nullable Boolean newestFirst;

  @Option(
      names = "--keep-file-order",
      fallbackValue = "true",
      description =
          "Accept a file whose records are older than those of the files or receipts before it. Without this option, such a file is refused if its records are numbered by position.")
  private boolean keepFileOrder;

  @Option(
      names = "--continue-from",
      paramLabel = "RECEIPTS",
      split = ",",
      description =
          "The receipts of earlier runs, written with --receipts. Records without a sequence number then continue after the last number of their order, and those that were already sent are skipped. Separate several files with commas. Without this option, numbers begin at 1.")
  private List<Path> earlierReceipts = List.of();

  @Option(
      names = "--possible-repeats",
      paramLabel = "DECISION",
      description =
          "What to do with a modify that equals an earlier one, but may be a new change: skip or send. Without this option, it is refused. With skip, records that were sent to another address of the proxy are skipped too.")
  private EarlierRuns.@Nullable Decision possibleRepeats;

  @Option(
      names = "--strict",
      fallbackValue = "true",
      description =
          "Refuse everything that a clean file does not contain, even if its meaning is clear. Default: off.")
  private boolean strict;

  @Option(
      names = "--accept-suspect",
      fallbackValue = "true",
      description =
          "Accept input that seems to be broken: a quoted field that joins rows, a rounded ID, a row of totals, a row that has changed since it was sent, or a folder with data that is not read. Without this option, such input is refused.")
  private boolean acceptSuspect;

  List<Path> earlierReceipts() {
    return earlierReceipts;
  }

  boolean isNewestFirst() {
    return newestFirst != null && newestFirst;
  }

  /**
   * Returns the parsing options, which apply to all files.
   *
   * @param genericData the mapping of fields to message attributes; empty for ledgers
   */
  ReadingRules rules(Optional<FieldMapping> genericData, Destination destination) {
    refuseIneffectiveOptions(genericData.isPresent());
    if (repeatedHour == RepeatedHour.FILE_ORDER && isNewestFirst()) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--repeated-hour file-order needs the oldest record first; with --newest-first, write earlier or later");
    }
    if (strict && acceptSuspect) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--strict and --accept-suspect contradict each other; leave one out");
    }
    return new ReadingRules(
        encoding,
        Optional.ofNullable(format),
        Optional.ofNullable(quoting),
        new ValueRules(
            numbers,
            new TimeRules(
                Optional.ofNullable(zone),
                Optional.ofNullable(dates),
                Optional.ofNullable(repeatedHour)),
            Optional.ofNullable(idSpaces),
            Optional.ofNullable(backticks),
            Optional.ofNullable(nulls)),
        genericData,
        Optional.ofNullable(newestFirst),
        keepFileOrder,
        strict,
        acceptSuspect,
        EarlierReceipts.read(earlierReceipts, destination, Optional.ofNullable(possibleRepeats)));
  }

  private void refuseIneffectiveOptions(boolean isGenericData) {
    if (isGenericData && numbers != NumberFormat.DOT) {
      throw onlyForLedgers("--number-format", "numbers");
    }
    if (isGenericData && (zone != null || repeatedHour != null)) {
      throw onlyForLedgers(zone != null ? "--time-zone" : "--repeated-hour", "times");
    }
    if (repeatedHour != null && zone == null) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--repeated-hour has no effect without --time-zone; add that, or leave it out");
    }
  }

  private static ProgramException onlyForLedgers(String option, String values) {
    return new ProgramException(
        ErrorCategory.USAGE,
        option
            + " is only for ledgers, and other data is sent as it is written; convert the "
            + values
            + " in the file or in your handler, and leave the option out");
  }

  /** Converts the value of {@code --date-format}. */
  static final class DateFormatConverter implements ITypeConverter<DateFormat> {
    @Override
    public DateFormat convert(String pattern) {
      try {
        return new DateFormat(pattern);
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException("'" + pattern + "': " + invalid.getMessage());
      }
    }
  }
}
