package dev.lanekeeper.producer.check;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.ledger.RecordIdentity;
import java.util.List;

/**
 * Reads input files again after a first pass, the check, has validated their records. Each record
 * gets the same sequence number as during the check. Records that are skipped because of errors, or
 * because earlier runs have sent them, are omitted. Stateless.
 */
public final class CheckedRecords {
  private CheckedRecords() {}

  /**
   * Passes each record to a receiver until the receiver returns false. Each file is verified before
   * and after reading, so that a concurrent modification is detected.
   *
   * @return whether the receiver accepted all records
   * @throws ProgramException if a file has changed since the check
   */
  public static boolean forEach(List<CheckedFile> files, Receiver receiver) {
    Sequencer sequencer = Sequencer.of(files);
    for (CheckedFile file : files) {
      file.requireUnchanged();
      if (!forEach(file, sequencer, receiver)) {
        return false;
      }
      file.requireUnchanged();
    }
    return true;
  }

  /**
   * Passes each checked record to a receiver, ignoring data appended since the check.
   *
   * @throws ProgramException if the checked bytes have changed
   */
  public static void reread(List<CheckedFile> files, Receiver receiver) {
    Sequencer sequencer = Sequencer.of(files);
    boolean proceed = true;
    for (int i = 0; proceed && i < files.size(); i++) {
      proceed = forEach(files.get(i), sequencer, receiver);
    }
  }

  static boolean forEach(CheckedFile file, Sequencer sequencer, Receiver receiver) {
    return file.file().readAll(file.open(), parsed -> accept(file, parsed, sequencer, receiver));
  }

  private static boolean accept(
      CheckedFile file, ParsedRecord parsed, Sequencer sequencer, Receiver receiver) {
    switch (parsed) {
      case ParsedRecord.Valid(Position position, FileRecord record) -> {
        if (sequencer.findRepeated(record).isPresent()) {
          return true;
        }
        long sequence = sequencer.sequenceOf(record);
        if (!file.skippedOrders().contains(record.messageGroup(), sequence)) {
          return receiver.accept(position, record, sequence);
        }
        receiver.skip(record.messageGroup());
      }
      case ParsedRecord.Invalid invalid ->
          receiver.skip(
              invalid
                  .identity()
                  .map(RecordIdentity::messageGroup)
                  .filter(file.skippedOrders()::contains)
                  .orElseThrow(file::changed));
      case ParsedRecord.HeaderOrFooter _ -> receiver.skipHeaderOrFooter();
      case ParsedRecord.Blank _ -> {}
    }
    return true;
  }

  /** Receives records in order. */
  public interface Receiver {
    /** Receives a record, and returns whether to continue. */
    boolean accept(Position position, FileRecord record, long sequence);

    /**
     * Called for each record that is skipped because of an error in it or in another record with
     * the same order id.
     */
    default void skip(String orderId) {}

    /**
     * Called for a repeated header or a footer line. Such a line is not sent, but is counted when
     * records are numbered. Earlier versions of this tool could send it as a record, and an
     * interrupted run must be able to resume from the record numbers that they saved.
     */
    default void skipHeaderOrFooter() {}
  }
}
