package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.check.SkippedOrders;
import dev.lanekeeper.producer.journal.Destination;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.LedgerFiles;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A picocli mixin with the input files of a command and their reading options. */
final class LedgerArguments {
  /** Matches an error message that suggests a command-line option. */
  private static final Pattern OPTION = Pattern.compile("\\b(?:use|add|with) --[a-z]");

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "The files to read, in this order: .csv with a header, .jsonl or .json, plain or compressed with gzip. A directory stands for all such files in it, sorted by name. Use - for standard input.")
  private List<Path> files = List.of();

  @Mixin private ReadingOptions reading = new ReadingOptions();

  /** Returns the files and folders as given on the command line. */
  List<Path> paths() {
    return files;
  }

  ReadingOptions reading() {
    return reading;
  }

  /**
   * Returns the input files. May consume standard input, so call it only once.
   *
   * @param genericData the mapping of fields to message attributes; empty for ledgers
   * @param destination the destination for which earlier receipts must be
   */
  List<LedgerFile> files(Optional<FieldMapping> genericData, Destination destination) {
    return LedgerFiles.of(files, reading.rules(genericData, destination), System.in);
  }

  /**
   * Checks all files.
   *
   * @param err the writer to which problems are printed
   * @throws ProgramException if there is a problem
   */
  CheckResult check(Destination destination, PrintWriter err) {
    CheckResult result = LedgerCheck.of(files(Optional.empty(), destination));
    return result.isClean() ? result : skipOrRefuse(result, Optional.empty(), err);
  }

  /** Prints the warnings and other notes that the check of the files has produced. */
  static void printNotes(CheckResult result, PrintWriter out) {
    result.notes().forEach(note -> out.println("note: " + note));
    out.flush();
  }

  /**
   * Checks all files. If {@code onError} allows it, an invalid record only excludes records of its
   * own message group from sending.
   *
   * @param inputFiles the result of {@link #files(Optional, Destination)}
   * @param err the writer to which problems are printed
   * @param listener receives the result, even if this method throws
   * @throws ProgramException if a problem remains
   */
  CheckResult check(
      List<LedgerFile> inputFiles,
      CheckOptions checkOptions,
      PrintWriter err,
      OnError onError,
      Consumer<CheckResult> listener) {
    CheckResult result = LedgerCheck.of(inputFiles, checkOptions.areWholeOrders(), _ -> {});
    listener.accept(result);
    if (result.isClean()) {
      return result;
    }
    return skipOrRefuse(
        result, onError == OnError.SKIP_ORDER ? result.skippedOrders() : Optional.empty(), err);
  }

  private static CheckResult skipOrRefuse(
      CheckResult result, Optional<SkippedOrders> skippedOrders, PrintWriter err) {
    if (skippedOrders.isEmpty() && result.problemCount() == 1) {
      throw new ProgramException(ErrorCategory.DATA, result.problems().getFirst());
    }
    result.problems().forEach(err::println);
    long more = result.problemCount() - result.problems().size();
    if (more > 0) {
      err.println("… and " + more + " more");
    }
    if (skippedOrders.isEmpty()) {
      throw problems(result);
    }
    new TreeMap<>(skippedOrders.get().firstSkipped())
        .forEach((order, from) ->
            err.printf(Locale.ROOT, "order '%s' is left out from seq %d on%n", order, from));
    return result.without(skippedOrders.get());
  }

  /** Returns the error that ends a command after it has printed the problems. */
  static ProgramException problems(CheckResult result) {
    boolean suggestsOption =
        result.problems().stream().anyMatch(problem -> OPTION.matcher(problem).find());
    return new ProgramException(
        ErrorCategory.DATA,
        CountText.of(result.problemCount(), "problem")
            + (suggestsOption
                ? "; add the options that are named above, or correct the files, and run the command"
                    + " again"
                : "; correct the files and run the command again"));
  }
}
