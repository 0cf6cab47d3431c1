package dev.lanekeeper.producer.check;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.producer.read.FileState;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.RecordReader;
import java.io.IOException;
import java.io.InputStream;

/**
 * An input file with the checksums that were recorded while its records were checked. Every later
 * read returns exactly the checked bytes or fails. Immutable once the check has finished.
 */
public final class CheckedFile {
  private final LedgerFile file;
  private final BlockChecksums checksums;
  private final FileState state;
  private final SkippedOrders skippedOrders;

  private CheckedFile(
      LedgerFile file, BlockChecksums checksums, FileState state, SkippedOrders skippedOrders) {
    this.file = file;
    this.checksums = checksums;
    this.state = state;
    this.skippedOrders = skippedOrders;
  }

  /**
   * Captures the size and modification time of a file that is about to be checked.
   *
   * @param checksums the checksums that the check will record
   */
  static CheckedFile of(LedgerFile file, BlockChecksums checksums) {
    return new CheckedFile(file, checksums, file.state(), SkippedOrders.NONE);
  }

  /** Returns a copy that skips the given records. */
  CheckedFile without(SkippedOrders records) {
    return new CheckedFile(file, checksums, state, records);
  }

  public LedgerFile file() {
    return file;
  }

  public SkippedOrders skippedOrders() {
    return skippedOrders;
  }

  /** Opens a reader for the checked content. */
  RecordReader open() {
    return file.open(in -> checksums.verifying(in, this::changed), new Notes());
  }

  /**
   * Opens a stream of the checked bytes. The stream throws {@link ProgramException} if they have
   * changed.
   */
  public InputStream bytes() throws IOException {
    return checksums.verifying(file.bytes(), this::changed);
  }

  /**
   * Verifies the file's size and modification time.
   *
   * @throws ProgramException if either has changed
   */
  void requireUnchanged() {
    if (!state.equals(file.state())) {
      throw changed();
    }
  }

  ProgramException changed() {
    return new ProgramException(
        ErrorCategory.TEMPORARY,
        file.name()
            + ": changed after it was checked; run the command again when the file is complete."
            + " If it has a checkpoint, restore the earlier content, or delete the checkpoint to"
            + " send everything again");
  }
}
