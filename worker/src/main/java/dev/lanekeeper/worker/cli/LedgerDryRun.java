package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dry run of the producer-tool, which lists the messages of a ledger file for {@code verify}.
 * Using the producer-tool ensures that the ledger is parsed exactly as when it was sent. The list
 * is a temporary file with one line (a receipt) per message, which {@link #close} deletes.
 */
final class LedgerDryRun implements AutoCloseable {
  private static final String JAR = "producer-tool.jar";
  private static final String PREFIX = "LANEKEEPER_";

  /** The settings for reading a ledger, which are passed to the producer-tool. */
  private static final Set<String> READING_SETTINGS =
      Set.of(
          "INPUT_FORMAT",
          "ENCODING",
          "NUMBER_FORMAT",
          "DATE_FORMAT",
          "TIME_ZONE",
          "REPEATED_HOUR",
          "ID_SPACES",
          "BACKTICKS",
          "QUOTING",
          "NULLS",
          "NEWEST_FIRST",
          "KEEP_FILE_ORDER",
          "CONTINUE_FROM",
          "POSSIBLE_REPEATS",
          "STRICT",
          "ACCEPT_SUSPECT",
          "WHOLE_ORDERS",
          "ON_ERROR",
          "GROUP_FIELD",
          "MESSAGE_GROUP",
          "ID_FIELD",
          "SEQUENCE_FIELD",
          "NO_SEQUENCE",
          "TYPE",
          "TYPE_FIELD");

  private final Path receipts;
  private SkippedOrders skipped = SkippedOrders.NONE;

  private LedgerDryRun(Path receipts) {
    this.receipts = receipts;
  }

  /**
   * Runs the producer-tool and waits for it.
   *
   * @param producerTool the path of its jar, or null to look for it next to {@code worker.jar}
   * @param err receives the producer-tool's errors
   * @throws ProgramException if the producer-tool cannot be run, or rejects the ledger
   */
  static LedgerDryRun of(List<Path> ledger, @Nullable Path producerTool, PrintWriter err)
      throws InterruptedException {
    try {
      LedgerDryRun dryRun = new LedgerDryRun(Files.createTempFile("lanekeeper-dry-run", ".jsonl"));
      try {
        dryRun.run(ledger, producerTool == null ? findProducerTool() : producerTool, err);
        return dryRun;
      } catch (IOException | InterruptedException | RuntimeException failure) {
        dryRun.close();
        throw failure;
      }
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO, "the dry run of the ledger failed: " + failure.getMessage(), failure);
    }
  }

  private void run(List<Path> ledger, Path jar, PrintWriter err)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-jar", jar.toString(), "replay", "--dry-run", "--output", "json"));
    command.addAll(List.of("--receipts", receipts.toString()));
    ledger.forEach(file -> command.add(file.toString()));
    Path summary = Files.createTempFile("lanekeeper-dry-run", ".json");
    try {
      int code = exitCode(command, summary, err);
      skipped = SkippedOrders.of(Files.readAllBytes(summary));
      // With --on-error skip-order, the tool can exit with the code for invalid data and still
      // write the receipts of the remaining orders.
      if (code != ExitCode.OK.code() && (code != ExitCode.DATA.code() || skipped.isEmpty())) {
        throw refused(code);
      }
    } finally {
      Files.delete(summary);
    }
  }

  private static int exitCode(List<String> command, Path summary, PrintWriter err)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(summary.toFile());
    builder.environment().keySet().removeIf(LedgerDryRun::isWorkerOnly);
    Process process = builder.start();
    process.getOutputStream().close();
    try {
      process.errorReader(StandardCharsets.UTF_8).lines().forEach(err::println);
      return process.waitFor();
    } finally {
      process.destroy();
    }
  }

  /**
   * Returns whether an environment variable must be hidden from the producer-tool, which would
   * reject the worker's {@code --config} file and does not need the worker's secrets.
   */
  static boolean isWorkerOnly(String variable) {
    return variable.startsWith(PREFIX)
        && !READING_SETTINGS.contains(variable.substring(PREFIX.length()));
  }

  private static ProgramException refused(int code) {
    return new ProgramException(
        Arrays.stream(ErrorCategory.values())
            .filter(known -> ExitCode.of(known).code() == code)
            .findFirst()
            .orElse(ErrorCategory.SOFTWARE),
        String.format(
            Locale.ROOT, "the producer-tool would not send this ledger (exit code %d)", code));
  }

  private static Path findProducerTool() {
    URL location = LedgerDryRun.class.getProtectionDomain().getCodeSource().getLocation();
    Path workerJar = Path.of(URI.create(location.toString()));
    Optional<Path> jar =
        Stream.of(JAR, "../../producer-tool/target/" + JAR)
            .map(path -> workerJar.resolveSibling(path).normalize())
            .filter(Files::exists)
            .findFirst();
    return jar.orElseThrow(() ->
        new ProgramException(
            ErrorCategory.CONFIGURATION,
            String.format(
                Locale.ROOT,
                "no %s next to %s; name it with --producer-tool JAR",
                JAR,
                workerJar)));
  }

  Path receipts() {
    return receipts;
  }

  /** Returns the orders that the dry run skipped. */
  SkippedOrders skippedOrders() {
    return skipped;
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(receipts);
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO, receipts + ": cannot be removed: " + failure.getMessage(), failure);
    }
  }
}
