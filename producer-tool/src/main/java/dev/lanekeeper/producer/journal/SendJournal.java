package dev.lanekeeper.producer.journal;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.producer.check.CheckedFile;
import dev.lanekeeper.producer.journal.ConfirmedNumbers.Range;
import dev.lanekeeper.producer.send.Confirmations;
import dev.lanekeeper.producer.send.PendingMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Records each message that the broker confirms in two files: the receipts file, for later
 * verification, and the checkpoint, from which an interrupted run resumes. The receipt is written
 * first, so every record that a resumed run skips has one. Both files are written before the next
 * message of the same group is sent, and synced to disk every second. Not thread-safe.
 */
public final class SendJournal implements Confirmations, AutoCloseable {
  private static final long SYNC_INTERVAL_NANOS = 1_000_000_000L;

  private final Optional<Checkpoint> checkpoint;
  private final Optional<AppendOnlyFile> receipts;
  private final Destination destination;
  private final ConfirmedNumbers confirmed;
  private final LongSupplier nanoTime;
  private long syncedNanos;
  private boolean complete;

  private SendJournal(
      Optional<Checkpoint> checkpoint,
      Optional<AppendOnlyFile> receipts,
      Destination destination,
      LongSupplier nanoTime) {
    this.destination = destination;
    this.checkpoint = checkpoint;
    this.receipts = receipts;
    this.nanoTime = nanoTime;
    this.syncedNanos = nanoTime.getAsLong();
    this.confirmed = checkpoint.map(Checkpoint::confirmed).orElseGet(ConfirmedNumbers::new);
  }

  /**
   * Opens a journal, resuming from the checkpoint if it exists.
   *
   * @param checkpoint the checkpoint file; empty for none
   * @param receipts the receipts file; empty for none
   * @param nanoTime a monotonic clock
   * @throws ProgramException if the checkpoint belongs to another run, earlier receipts are
   *     missing, or a file cannot be written
   */
  public static SendJournal open(
      Optional<Path> checkpoint,
      Optional<Path> receipts,
      String endpoints,
      String topic,
      List<CheckedFile> files,
      SendSettings settings,
      LongSupplier nanoTime) {
    Optional<Checkpoint> opened =
        checkpoint.map(
            path -> Checkpoint.open(path, CheckpointHeader.of(endpoints, topic, files, settings)));
    boolean continues = opened.isPresent() && !opened.get().isEmpty();
    if (continues && receipts.isPresent()) {
      requireEarlierReceipts(receipts.get(), opened.get());
    }
    return new SendJournal(
        opened,
        receipts.map(continues ? AppendOnlyFile::resume : AppendOnlyFile::create),
        new Destination(endpoints, topic, /* isDryRun= */ false),
        nanoTime);
  }

  /**
   * Verifies that the receipts file has the receipts of the interrupted run. Otherwise the finished
   * file would silently lack them.
   */
  private static void requireEarlierReceipts(Path receipts, Checkpoint checkpoint) {
    long before = AppendOnlyFile.countLines(receipts);
    long confirmed = checkpoint.confirmed().size();
    if (before < confirmed) {
      checkpoint.close();
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(
              Locale.ROOT,
              "--receipts %s: the file has %d receipts, and %d records were confirmed; name the file of the"
                  + " first run, leave --receipts out, or delete the checkpoint to send everything again,"
                  + " with receipts",
              receipts,
              before,
              confirmed));
    }
  }

  /**
   * Creates a journal for a dry run, whose receipts have no queue or offset.
   *
   * @throws ProgramException if the file has the receipts of sent messages
   */
  public static SendJournal ofDryRun(Path receipts, LongSupplier nanoTime) {
    if (Files.isRegularFile(receipts) && beginsWithConfirmedReceipt(receipts)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--receipts "
              + receipts
              + " has the receipts of sent messages, which a dry run would overwrite; name another file");
    }
    AppendOnlyFile file = AppendOnlyFile.create(receipts);
    file.discardEarlierContent(); // The check has ended, and its result may be empty.
    return new SendJournal(Optional.empty(), Optional.of(file), Destination.NONE, nanoTime);
  }

  private static boolean beginsWithConfirmedReceipt(Path file) {
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      String first = lines.readLine();
      return first != null && !ReceiptLine.read(first).destination().isDryRun();
    } catch (IOException | IllegalArgumentException otherContent) {
      return false;
    }
  }

  /** Returns the checkpoint file and its temporary file. */
  public static List<Path> checkpointFiles(Path checkpoint) {
    return List.of(checkpoint, Checkpoint.replacementOf(checkpoint));
  }

  /** Returns a checkpoint's input files in order, or an empty list if the checkpoint is invalid. */
  public static List<String> files(Path checkpoint) {
    return Checkpoint.files(checkpoint);
  }

  /** Returns whether a later run can resume from this one. */
  public boolean hasCheckpoint() {
    return checkpoint.isPresent();
  }

  @Override
  public boolean contains(long number) {
    return confirmed.contains(number);
  }

  @Override
  public void add(PendingMessage pending, Receipt.Stored stored) {
    write(pending.message(), Optional.of(stored));
    Range range = new Range(pending.number(), pending.number());
    confirmed.add(range);
    checkpoint.ifPresent(file -> file.append(range));
    if (nanoTime.getAsLong() - syncedNanos > SYNC_INTERVAL_NANOS) {
      sync();
    }
  }

  /** Writes the receipt of a message in a dry run, in which nothing is sent. */
  public void addUnsent(EventMessage message) {
    write(message, Optional.empty());
  }

  private void write(EventMessage message, Optional<Receipt.Stored> stored) {
    receipts.ifPresent(file -> file.append(ReceiptLine.of(message, stored, destination).json()));
  }

  private void sync() {
    receipts.ifPresent(AppendOnlyFile::sync);
    checkpoint.ifPresent(Checkpoint::sync);
    syncedNanos = nanoTime.getAsLong();
  }

  /** Finishes a fully confirmed run: syncs the receipts and deletes the checkpoint. */
  public void complete() {
    receipts.ifPresent(AppendOnlyFile::sync);
    checkpoint.ifPresent(Checkpoint::delete);
    complete = true;
  }

  /** Closes the files. The checkpoint is deleted if no record was confirmed. */
  @Override
  public void close() {
    if (!complete) {
      sync();
      checkpoint.ifPresent(SendJournal::close);
    }
    receipts.ifPresent(AppendOnlyFile::close);
  }

  private static void close(Checkpoint checkpoint) {
    if (checkpoint.isEmpty()) {
      checkpoint.delete();
    } else {
      checkpoint.close();
    }
  }
}
