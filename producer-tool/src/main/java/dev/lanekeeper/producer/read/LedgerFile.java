package dev.lanekeeper.producer.read;

import com.google.common.base.Suppliers;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.Field;
import dev.lanekeeper.ledger.FieldNames;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.ledger.ParsedRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.ZipException;

/** A file of ledger records, plain or gzip. Immutable. */
public final class LedgerFile {
  private final Source source;
  private final Path name;
  private final ReadingRules rules;
  private final boolean foundInFolder;

  private LedgerFile(Source source, Path name, ReadingRules rules, boolean foundInFolder) {
    this.source = source;
    this.name = name;
    this.rules = rules;
    this.foundInFolder = foundInFolder;
  }

  /** Creates an instance for a file that was found in a folder, and so might not be a ledger. */
  static LedgerFile inFolder(Path path, ReadingRules rules) {
    return new LedgerFile(new Source.OnDisk(path), path, rules, true);
  }

  /**
   * Creates an instance with a display name.
   *
   * @param path the location of the content
   * @param name the name in error messages; its extension decides the format unless the {@link
   *     ReadingRules} specify one
   */
  public LedgerFile(Path path, Path name, ReadingRules rules) {
    this(new Source.OnDisk(path), name, rules, false);
  }

  public LedgerFile(Path path, ReadingRules rules) {
    this(path, path, rules);
  }

  /** Creates an instance for a UTF-8 file whose extension decides its format. */
  public LedgerFile(Path path) {
    this(path, ReadingRules.DEFAULT);
  }

  /** Creates an instance for the temporary copy of standard input. */
  static LedgerFile ofStandardInput(Spool input, ReadingRules rules) {
    return new LedgerFile(input, Path.of("standard input"), rules, false);
  }

  /** Returns the path, or empty for standard input. */
  public Optional<Path> path() {
    return source instanceof Source.OnDisk file ? Optional.of(file.path()) : Optional.empty();
  }

  /** Returns the file's name for error messages. */
  public Path name() {
    return name;
  }

  public ReadingRules rules() {
    return rules;
  }

  /** Opens the raw bytes without decompressing them. */
  public InputStream bytes() throws IOException {
    return source.open();
  }

  /**
   * Returns the current size and modification time.
   *
   * @throws ProgramException if the file no longer exists
   */
  public FileState state() {
    try {
      return source.state();
    } catch (IOException failure) {
      throw unreadable(failure);
    }
  }

  /** Returns whether a file name has the extension of a supported format. */
  public static boolean hasSupportedExtension(Path file) {
    return InputFormat.ofName(file).isPresent();
  }

  /**
   * Opens a reader at the first record.
   *
   * @throws ProgramException if the file is missing, is not a regular file, or has an unknown
   *     format
   */
  public RecordReader open() {
    return open(UnaryOperator.identity(), new Notes());
  }

  /**
   * Opens a reader at the first record.
   *
   * @param streamWrapper wraps the raw stream before decompression
   * @param notes collects notes about input in a nonstandard notation
   * @throws ProgramException if the file is missing, is not a regular file, or has an unknown
   *     format
   */
  public RecordReader open(UnaryOperator<InputStream> streamWrapper, Notes notes) {
    return open(streamWrapper, notes, this::numberFormats, this::needsColumnNames);
  }

  private RecordReader open(
      UnaryOperator<InputStream> streamWrapper,
      Notes notes,
      Supplier<List<NumberFormat>> otherFormats,
      BooleanSupplier needsColumnNames) {
    if (path().filter(LedgerFile::cannotBeReadTwice).isPresent()) {
      throw new ProgramException(
          ErrorCategory.IO, name + ": not a regular file; save it as one first");
    }
    InputFormat format = format();
    try {
      return applyOrder(
          format.read(
              new ReadingContext(
                  name, rules, Suppliers.memoize(otherFormats::get), needsColumnNames, notes),
              decode(streamWrapper.apply(bytes()))));
    } catch (NoSuchFileException missing) {
      throw new ProgramException(ErrorCategory.IO, name + ": there is no such file", missing);
    } catch (IOException unreadable) {
      throw unreadable(unreadable);
    }
  }

  private Reader decode(InputStream in) throws IOException {
    try {
      return InputText.of(Compression.decompress(in), rules.encoding());
    } catch (IOException | RuntimeException failure) {
      in.close();
      throw failure;
    }
  }

  private RecordReader applyOrder(RecordReader reader) {
    return rules.newestFirst().orElse(false) ? new ReversedReader(reader) : reader;
  }

  /** Returns whether the user named the file's folder instead of the file. */
  public boolean isFoundInFolder() {
    return foundInFolder;
  }

  /**
   * Returns the reason to skip a file that was found in a folder. Returns empty if the file can be
   * read, or if the user named it explicitly.
   */
  public Optional<String> reasonToSkip() {
    if (!foundInFolder) {
      return Optional.empty();
    }
    return FolderEntries.isSupported(name)
        ? otherDataProblem()
        : Optional.of(FolderEntries.advice(name));
  }

  private Optional<String> otherDataProblem() {
    try (RecordReader reader = open()) {
      Optional<ParsedRecord> first = reader.next();
      while (first.isPresent() && first.get() instanceof ParsedRecord.Blank) {
        first = reader.next();
      }
      return first.isPresent()
              && first.get() instanceof ParsedRecord.Invalid invalid
              && FieldNames.isNonLedgerProblem(invalid.problems().getFirst())
          ? Optional.of(invalid.problems().getFirst())
          : Optional.empty();
    } catch (IOException failure) {
      throw unreadable(failure);
    }
  }

  /**
   * Returns the number formats, other than the configured one, in which all amounts of the file are
   * valid.
   */
  private List<NumberFormat> numberFormats() {
    List<NumberFormat> validFormats =
        Arrays.stream(NumberFormat.values())
            .filter(format -> format != rules.values().numbers())
            .filter(format ->
                new LedgerFile(source, name, rules.with(format), foundInFolder).hasValidAmounts())
            .toList();
    return validFormats.stream().filter(format -> !format.isRedundantIn(validFormats)).toList();
  }

  /** Reads ahead, so that a column has the same name in all records of the file. */
  private boolean needsColumnNames() {
    Notes notes = new Notes();
    return !readAll(
        open(UnaryOperator.identity(), notes, List::of, () -> true),
        _ -> !notes.has(GenericRowParser.UNNAMED_COLUMNS));
  }

  private boolean hasValidAmounts() {
    return readAll(
        open(UnaryOperator.identity(), new Notes(), List::of, this::needsColumnNames),
        parsed ->
            !(parsed instanceof ParsedRecord.Invalid invalid)
                || invalid.problems().stream()
                    .noneMatch(problem -> problem.startsWith(Field.AMOUNT.label())));
  }

  /**
   * Returns whether a path is a pipe or device, which cannot be read again for sending after its
   * records were checked.
   */
  private static boolean cannotBeReadTwice(Path path) {
    return Files.exists(path) && !Files.isRegularFile(path);
  }

  /**
   * Returns the format from the {@link ReadingRules}, or else from the file name.
   *
   * @throws ProgramException if neither specifies a format
   */
  public InputFormat format() {
    return rules
        .format()
        .or(() -> InputFormat.ofName(name))
        .orElseThrow(() ->
            new ProgramException(ErrorCategory.USAGE, name + ": " + FolderEntries.advice(name)));
  }

  /**
   * Passes each record to a receiver until the receiver returns false, then closes the reader.
   *
   * @return whether the receiver accepted all records
   * @throws ProgramException if the file cannot be read to its end
   */
  public boolean readAll(RecordReader opened, Predicate<ParsedRecord> receiver) {
    try (RecordReader reader = opened) {
      Optional<ParsedRecord> next = reader.next();
      while (next.isPresent()) {
        if (!receiver.test(next.get())) {
          return false;
        }
        next = reader.next();
      }
      return true;
    } catch (IOException failure) {
      throw unreadable(failure);
    }
  }

  /** Translates a read failure into an error for the user. */
  public ProgramException unreadable(IOException failure) {
    if (failure instanceof ZipException) {
      return new ProgramException(
          ErrorCategory.DATA,
          String.format(
              Locale.ROOT,
              "%s: damaged gzip: %s; copy or compress the file again",
              name,
              failure.getMessage()),
          failure);
    }
    return new ProgramException(
        ErrorCategory.IO, name + ": cannot be read: " + failure.getMessage(), failure);
  }
}
