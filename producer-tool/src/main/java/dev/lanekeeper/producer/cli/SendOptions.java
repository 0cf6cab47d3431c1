package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.CheckedFile;
import dev.lanekeeper.producer.journal.SendJournal;
import dev.lanekeeper.producer.journal.SendSettings;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.send.PacedSender;
import dev.lanekeeper.program.DistinctFiles;
import dev.lanekeeper.program.FileNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A picocli mixin with the options for sending, checkpoints and receipts. The checkpoint file lets
 * an interrupted run resume, and the receipts file lists the sent messages for later verification.
 */
final class SendOptions {
  private static final int MAX_IN_FLIGHT = 10_000;
  private static final double MIN_RATE = 0.001;
  private static final double MAX_RATE = 1_000_000;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      defaultValue = "ledger",
      description = "The FIFO topic to send to. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--in-flight",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "How many orders may have an unconfirmed message at the same time. Each order has at most one. With 1, all records are sent in file order. Default: ${DEFAULT-VALUE}.")
  private int inFlight = 1;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "The maximum number of messages per second. They are sent at equal intervals, so the system that receives them can keep running. Default: no limit.")
  private @Nullable Double rate;

  @Option(
      names = "--checkpoint",
      paramLabel = "FILE",
      description =
          "The file that records what the broker has confirmed, so that the same command can continue after a crash. For standard input, none is written unless you name one. Default: the name of the first file, the topic and .checkpoint, in the same directory.")
  private @Nullable Path checkpoint;

  @Option(
      names = "--no-checkpoint",
      fallbackValue = "true",
      description = "Write no checkpoint, and send all records from the beginning.")
  private boolean noCheckpoint;

  @Option(
      names = "--receipts",
      paramLabel = "FILE",
      description =
          "Write one line of JSON for each confirmed message to this file, for 'worker.jar verify'. With --dry-run, write one for each message that would be sent. To continue an interrupted run, use the same file again.")
  private @Nullable Path receipts;

  String topic() {
    return topic;
  }

  Optional<Path> receipts() {
    return Optional.ofNullable(receipts);
  }

  /**
   * Returns the limits for concurrent sends and retries.
   *
   * @throws ProgramException if an option is out of range, or the topic name is invalid
   */
  SendPolicy policy() {
    Problems problems = new Problems();
    Names.requireTopic(problems, "--topic", topic);
    problems
        .require(
            rate == null || (rate >= MIN_RATE && rate <= MAX_RATE),
            "--rate has to be from 0.001 to 1000000 messages per second")
        .collect(() -> policy(inFlight))
        .throwIfAny();
    return policy(inFlight).awaitingFailover();
  }

  /**
   * Returns the limits for concurrent sends and retries.
   *
   * @throws ProgramException if {@code --in-flight} is out of range
   */
  static SendPolicy policy(int inFlight) {
    if (inFlight < 1 || inFlight > MAX_IN_FLIGHT) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(
              Locale.ROOT, "--in-flight %d: give a number from 1 to %d", inFlight, MAX_IN_FLIGHT));
    }
    return SendPolicy.of(inFlight);
  }

  /**
   * Wraps a sender to apply {@code --rate}, if that is set.
   *
   * @param stop the stop signal, which ends the wait between two messages
   */
  MessageSender paced(MessageSender sender, StopSignal stop) {
    return rate == null
        ? sender
        : new PacedSender(
            sender, rate, System::nanoTime, nanos -> stop.await(nanos, TimeUnit.NANOSECONDS));
  }

  /**
   * Opens the checkpoint and the receipts for the checked files.
   *
   * @param settings the options that an existing checkpoint must match
   */
  SendJournal journal(String endpoints, CheckResult check, SendSettings settings) {
    return SendJournal.open(
        checkpoint(check), receipts(), endpoints, topic, check.files(), settings, System::nanoTime);
  }

  /**
   * Verifies that the output files differ from each other and from all input files.
   *
   * @param inputPaths the files and folders on the command line
   * @param earlierReceipts the receipts files of earlier runs, from {@code --continue-from}
   * @throws ProgramException if a file would be overwritten
   */
  void requireDistinctFiles(List<Path> inputPaths, List<Path> earlierReceipts, CheckResult check) {
    for (Path earlier : earlierReceipts) {
      receipts()
          .ifPresent(receiptsFile ->
              DistinctFiles.require(receiptsFile, "--receipts", earlier, "--continue-from"));
    }
    List<Path> checkpointFiles =
        checkpoint(check).map(SendJournal::checkpointFiles).orElse(List.of());
    checkpointFiles.forEach(file -> requireNotInput(file, "--checkpoint", inputPaths, check));
    receipts().ifPresent(file -> requireNotInput(file, "--receipts", inputPaths, check));
    for (Path file : checkpointFiles) {
      receipts()
          .ifPresent(receiptsFile ->
              DistinctFiles.require(receiptsFile, "--receipts", file, "the checkpoint"));
    }
  }

  private static void requireNotInput(
      Path outputFile, String optionName, List<Path> inputPaths, CheckResult check) {
    for (CheckedFile ledger : check.files()) {
      ledger
          .file()
          .path()
          .ifPresent(inputFile ->
              DistinctFiles.require(outputFile, optionName, inputFile, "a ledger file"));
    }
    if (LedgerFile.hasSupportedExtension(outputFile)) {
      // In an input folder, the next run would read the output file as input.
      inputPaths.stream()
          .filter(Files::isDirectory)
          .forEach(folder ->
              DistinctFiles.requireOutside(outputFile, optionName, folder, "the ledger folder"));
    }
  }

  /**
   * Sorts files that were found in folders into the order of an existing checkpoint. Earlier
   * versions of this tool sorted {@code part-10} before {@code part-2}, and their checkpoints
   * number the records in that order.
   */
  List<LedgerFile> inOrderOfCheckpoint(List<LedgerFile> files) {
    if (noCheckpoint || !files.stream().allMatch(LedgerFile::isFoundInFolder)) {
      return files;
    }
    Stream<Path> candidates =
        checkpoint == null
            ? files.stream().flatMap(file -> file.path().stream()).map(this::checkpointNextTo)
            : Stream.of(checkpoint);
    List<String> checkpointOrder =
        candidates
            .filter(Files::isRegularFile)
            .findFirst()
            .map(SendJournal::files)
            .orElse(List.of());
    return files.stream()
        .sorted(
            Comparator.comparingInt(file ->
                Math.floorMod(checkpointOrder.indexOf(file.name().toString()), Integer.MAX_VALUE)))
        .toList();
  }

  private Path checkpointNextTo(Path first) {
    return FileNames.withSuffix(
        first, "." + topic.replaceAll("[^A-Za-z0-9_%-]", "_") + ".checkpoint");
  }

  private Optional<Path> checkpoint(CheckResult check) {
    if (noCheckpoint && checkpoint != null) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--checkpoint and --no-checkpoint contradict each other; leave one out");
    }
    if (noCheckpoint) {
      return Optional.empty();
    }
    return checkpoint == null ? defaultCheckpoint(check) : Optional.of(checkpoint);
  }

  /**
   * Returns the default checkpoint path, next to the first input file. Returns empty for standard
   * input, which has no path from which a later run could derive the checkpoint's path.
   */
  private Optional<Path> defaultCheckpoint(CheckResult check) {
    return check.files().getFirst().file().path().map(this::checkpointNextTo);
  }
}
