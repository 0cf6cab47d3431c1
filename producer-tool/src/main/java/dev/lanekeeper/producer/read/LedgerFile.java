package dev.lanekeeper.producer.read;

import dev.lanekeeper.producer.record.Field;
import dev.lanekeeper.producer.record.Notes;
import dev.lanekeeper.producer.record.NumberFormat;
import dev.lanekeeper.producer.record.ParsedRecord;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.ZipException;

/** A file of ledger records, plain or gzip. Immutable. */
public final class LedgerFile {
  private final Source source;
  private final Path name;
  private final ReadingRules rules;
  private final boolean found;

  private LedgerFile(Source source, Path name, ReadingRules rules, boolean found) {
    this.source = source;
    this.name = name;
    this.rules = rules;
    this.found = found;
  }

  /** A file that nobody has named: it lies in a folder, maybe for another purpose. */
  static LedgerFile inFolder(Path path, ReadingRules rules) {
    return new LedgerFile(new Source.OnDisk(path), path, rules, true);
  }

  /**
   * A file with a name of its own in errors.
   *
   * @param path where its bytes are
   * @param name what it is called; its end tells the format, where the rules do not
   */
  public LedgerFile(Path path, Path name, ReadingRules rules) {
    this(new Source.OnDisk(path), name, rules, false);
  }

  public LedgerFile(Path path, ReadingRules rules) {
    this(path, path, rules);
  }

  /** A file in UTF-8 whose name tells its format. */
  public LedgerFile(Path path) {
    this(path, ReadingRules.DEFAULT);
  }

  /** Standard input, which has been read. */
  static LedgerFile ofStandardInput(Spool input, ReadingRules rules) {
    return new LedgerFile(input, Path.of("standard input"), rules, false);
  }

  /** Where it is; empty for standard input, which nobody can read again. */
  public Optional<Path> path() {
    return source instanceof Source.OnDisk file ? Optional.of(file.path()) : Optional.empty();
  }

  /** What it is called in errors. */
  public Path name() {
    return name;
  }

  public ReadingRules rules() {
    return rules;
  }

  /** Its bytes from their beginning, still packed. */
  public InputStream bytes() throws IOException {
    return source.open();
  }

  /** Looks at it from outside; throws a {@link ProgramException} when it is not there any more. */
  public FileState state() {
    try {
      return source.state();
    } catch (IOException failure) {
      throw unreadable(failure);
    }
  }

  /** Whether a file's name tells a format that can be read. */
  public static boolean isNamedAsOne(Path file) {
    return InputFormat.ofName(file).isPresent();
  }

  /**
   * Opens it from its beginning.
   *
   * @throws ProgramException when it is missing, no regular file, or nothing tells its format
   */
  public RecordReader open() {
    return open(UnaryOperator.identity(), new Notes());
  }

  /**
   * Opens it from its beginning.
   *
   * @param through what its bytes, still packed, pass on their way
   * @param notes takes what is spelled otherwise and read all the same
   * @throws ProgramException when it is missing, no regular file, or nothing tells its format
   */
  public RecordReader open(UnaryOperator<InputStream> through, Notes notes) {
    return open(through, notes, this::numberFormats);
  }

  private RecordReader open(
      UnaryOperator<InputStream> through, Notes notes, Supplier<List<NumberFormat>> others) {
    if (path().filter(LedgerFile::cannotBeReadTwice).isPresent()) {
      throw new ProgramException(ExitCode.IO, name + ": not a regular file; save it as one first");
    }
    InputFormat format = format();
    try {
      InputStream plain = Compression.decompressed(through.apply(bytes()));
      return ordered(
          format.read(
              new ReadingContext(name, rules, new Remembered<>(others), notes),
              StrictReader.of(plain, rules.encoding())));
    } catch (NoSuchFileException missing) {
      throw new ProgramException(ExitCode.IO, name + ": there is no such file", missing);
    } catch (IOException unreadable) {
      throw unreadable(unreadable);
    }
  }

  private RecordReader ordered(RecordReader reader) {
    return rules.newestFirst().orElse(false) ? new ReversedReader(reader) : reader;
  }

  /** Whether nobody has named it, but a folder that it is in. */
  public boolean isFoundInFolder() {
    return found;
  }

  /**
   * Returns why an entry of a folder is not read; empty if it is read, or was named by the user.
   */
  public Optional<String> reasonToSkip() {
    if (!found) {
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
              && FieldNames.isAboutOtherData(invalid.problems().get(0))
          ? Optional.of(invalid.problems().get(0))
          : Optional.empty();
    } catch (IOException failure) {
      throw unreadable(failure);
    }
  }

  /** The formats with which each amount of the file is right, when those of the rules are not. */
  private List<NumberFormat> numberFormats() {
    List<NumberFormat> fitting =
        Arrays.stream(NumberFormat.values())
            .filter(format -> format != rules.values().numbers())
            .filter(
                format -> new LedgerFile(source, name, rules.with(format), found).hasRightAmounts())
            .toList();
    return fitting.stream().filter(format -> !format.isNeedlessIn(fitting)).toList();
  }

  private boolean hasRightAmounts() {
    return readAll(
        open(UnaryOperator.identity(), new Notes(), List::of),
        parsed ->
            !(parsed instanceof ParsedRecord.Invalid invalid)
                || invalid.problems().stream()
                    .noneMatch(problem -> problem.startsWith(Field.AMOUNT.label())));
  }

  /** It is read once to check, once to send. */
  private static boolean cannotBeReadTwice(Path path) {
    return Files.exists(path) && !Files.isRegularFile(path);
  }

  /**
   * What it is read as.
   *
   * @throws ProgramException when nothing tells
   */
  public InputFormat format() {
    return rules
        .format()
        .or(() -> InputFormat.ofName(name))
        .orElseThrow(
            () -> new ProgramException(ExitCode.USAGE, name + ": " + FolderEntries.advice(name)));
  }

  /**
   * Gives each record of an open reader to a receiver, until that returns false; then closes it.
   *
   * @return whether the receiver took all of them
   * @throws ProgramException when the file cannot be read to its end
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

  /** The error for a file that could be opened, but not read to its end. */
  public ProgramException unreadable(IOException failure) {
    if (failure instanceof ZipException) {
      return new ProgramException(
          ExitCode.DATA,
          String.format(
              Locale.ROOT,
              "%s: damaged gzip: %s; copy or compress the file again",
              name,
              failure.getMessage()),
          failure);
    }
    return new ProgramException(
        ExitCode.IO, name + ": cannot be read: " + failure.getMessage(), failure);
  }
}
