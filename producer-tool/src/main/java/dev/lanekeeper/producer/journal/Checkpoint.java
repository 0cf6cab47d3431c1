package dev.lanekeeper.producer.journal;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.producer.journal.ConfirmedNumbers.Range;
import dev.lanekeeper.program.FileNames;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that lists the records that the broker has confirmed, so that an interrupted run can
 * resume. It contains JSON Lines: a {@link CheckpointHeader}, followed by ranges of record numbers.
 * Not thread-safe.
 */
final class Checkpoint implements AutoCloseable {
  private static final Pattern RANGE =
      Pattern.compile("\\{\"from\":(\\d{1,18}),\"to\":(\\d{1,18})}");

  /** The number of appended lines after which the file is rewritten with merged ranges. */
  private static final int COMPACTION_THRESHOLD = 1_000_000;

  private final Path path;
  private final CheckpointHeader header;
  private final ConfirmedNumbers confirmed;
  private AppendOnlyFile file;
  private int lines;

  private Checkpoint(Path path, CheckpointHeader header, ConfirmedNumbers confirmed) {
    this.path = path;
    this.header = header;
    this.confirmed = confirmed;
    this.file = rewrite();
  }

  /**
   * Opens an existing checkpoint or creates one.
   *
   * @throws ProgramException if the checkpoint belongs to another run or cannot be written
   */
  static Checkpoint open(Path path, CheckpointHeader header) {
    return new Checkpoint(path, header, read(path, header));
  }

  /**
   * Returns the names of a checkpoint's input files. Returns an empty list for an invalid
   * checkpoint, which {@link #open} reports later.
   */
  static List<String> files(Path path) {
    try (BufferedReader reader = Files.newBufferedReader(path)) {
      String line = reader.readLine();
      return CheckpointHeader.read(path, line == null ? "" : line).files().stream()
          .map(FileDigest::file)
          .toList();
    } catch (IOException | ProgramException _) {
      return List.of();
    }
  }

  private static ConfirmedNumbers read(Path path, CheckpointHeader header) {
    ConfirmedNumbers confirmed = new ConfirmedNumbers();
    if (!Files.exists(path)) {
      return confirmed;
    }
    try (BufferedReader reader = Files.newBufferedReader(path)) {
      String line = reader.readLine();
      header.requireMatch(path, CheckpointHeader.read(path, line == null ? "" : line));
      line = reader.readLine();
      while (line != null) {
        Matcher range = RANGE.matcher(line);
        if (range.matches()) { // A crash can leave the last line incomplete.
          confirmed.add(new Range(Long.parseLong(range.group(1)), Long.parseLong(range.group(2))));
        }
        line = reader.readLine();
      }
      return confirmed;
    } catch (IOException _) {
      throw CheckpointHeader.notACheckpoint(path);
    }
  }

  /** Replaces the file atomically, so a complete checkpoint exists at all times. */
  private AppendOnlyFile rewrite() {
    Path replacementPath = replacementOf(path);
    try (AppendOnlyFile replacement = AppendOnlyFile.create(replacementPath)) {
      replacement.append(header.line());
      confirmed.ranges().forEach(range -> replacement.append(line(range)));
      replacement.sync();
    }
    try {
      Files.move(
          replacementPath,
          path,
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException failure) {
      throw AppendOnlyFile.unwritable(path, failure);
    }
    lines = 0;
    return AppendOnlyFile.resume(path);
  }

  /** Returns the temporary file that is used to rewrite a checkpoint. */
  static Path replacementOf(Path checkpoint) {
    return FileNames.withSuffix(checkpoint, ".new");
  }

  private static String line(Range range) {
    return "{\"from\":" + range.from() + ",\"to\":" + range.to() + "}";
  }

  /** Returns the mutable set of confirmed record numbers, from earlier runs and this one. */
  ConfirmedNumbers confirmed() {
    return confirmed;
  }

  boolean isEmpty() {
    return confirmed.size() == 0;
  }

  /** Persists a range that the caller has already added to {@link #confirmed}. */
  void append(Range range) {
    file.append(line(range));
    if (++lines >= COMPACTION_THRESHOLD) {
      file.close();
      file = rewrite();
    }
  }

  void sync() {
    file.sync();
  }

  /** Closes and deletes the file. */
  void delete() {
    file.close();
    try {
      Files.deleteIfExists(path);
    } catch (IOException failure) {
      throw AppendOnlyFile.unwritable(path, failure);
    }
  }

  @Override
  public void close() {
    file.close();
  }
}
