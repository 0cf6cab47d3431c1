package dev.lanekeeper.producer.split;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.producer.read.InputFormat;
import dev.lanekeeper.program.PrivateFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Handles ledger messages (batches of records) that the broker delivered without its ordering
 * guarantee. Decides whether such a message is next in its queue, so that it can be split into one
 * message per record, and saves it to a file if it cannot be split now. These messages must not
 * return to the broker, which would move them to a retry topic that ordered receives never read.
 * Not thread-safe.
 */
public final class UnorderedLedgers {
  private static final String PREFIX = "unordered-";

  private final Path folder;
  private final String prefix;
  private final Map<String, Long> nextOffsets = new HashMap<>();

  /** Creates an instance that saves to a folder, which other consumer groups may share. */
  public UnorderedLedgers(Path folder, String consumerGroup) {
    this.folder = folder;
    this.prefix = PREFIX + URLEncoder.encode(consumerGroup, UTF_8) + ".";
  }

  /** Returns whether this process knows that all earlier messages of the queue are split. */
  boolean isNextInQueue(ReceiptHandle handle) {
    return !handle.fromRetryTopic()
        && handle.queueOffset() <= nextOffsets.getOrDefault(queue(handle), 0L);
  }

  /** Records that a message has been processed, whether or not its delivery was ordered. */
  void finished(ReceiptHandle handle) {
    if (!handle.fromRetryTopic()) {
      nextOffsets.put(queue(handle), handle.queueOffset() + 1);
    }
  }

  private static String queue(ReceiptHandle handle) {
    return handle.brokerName() + "/" + handle.queueId();
  }

  /**
   * Writes the body to disk, and returns its file.
   *
   * @throws ProgramException if the folder is not writable
   */
  Path save(LedgerBatch batch) {
    String suffix = "." + batch.format().orElse(InputFormat.JSON).name().toLowerCase(Locale.ROOT);
    try {
      Path file = Files.createTempFile(PrivateFiles.createFolders(folder), prefix, suffix);
      return Files.write(file, batch.body(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO,
          String.format(
              Locale.ROOT,
              "%s was delivered unordered, and cannot be saved in %s (%s); see"
                  + " ops/README.md#messages-are-in-the-retry-topic",
              batch,
              folder,
              failure),
          failure);
    }
  }

  /**
   * Returns the file of a ledger message that an earlier run has saved without splitting it, if
   * any. Splitting must not start while such a file exists, because the records of later ledger
   * messages would be sent before its records.
   *
   * @throws ProgramException if the folder is not readable
   */
  public Optional<Path> findSaved() {
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, prefix + "*")) {
      return StreamSupport.stream(files.spliterator(), false).filter(this::isBody).findFirst();
    } catch (IOException failure) {
      throw new ProgramException(ErrorCategory.IO, folder + " cannot be read: " + failure, failure);
    }
  }

  /**
   * Returns whether a file is a saved body. Files with a second extension are not, such as the
   * checkpoint file that the command {@code replay} writes next to its input.
   */
  private boolean isBody(Path file) {
    return file.getFileName().toString().substring(prefix.length()).matches("[^.]+\\.[^.]+");
  }
}
