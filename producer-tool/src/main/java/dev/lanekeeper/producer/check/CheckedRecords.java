package dev.lanekeeper.producer.check;

import dev.lanekeeper.producer.record.FileRecord;
import dev.lanekeeper.producer.record.ParsedRecord;
import dev.lanekeeper.producer.record.Position;
import dev.lanekeeper.producer.record.RecordIdentity;
import dev.lanekeeper.program.ProgramException;
import java.util.List;

/**
 * Reads files that were checked a second time, in the same order, with the same sequences, without
 * what is left out of them. Stateless.
 */
public final class CheckedRecords {
  private CheckedRecords() {}

  /**
   * Gives each record to a receiver, until it wants no more. Looks at each file before and after
   * its records, so that a change while they are worked on does not pass for a good end.
   *
   * @return whether the receiver took all of them
   * @throws ProgramException when a file is not what it was when it was checked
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
   * Gives each record that was checked, whatever follows them by now.
   *
   * @throws ProgramException when a file does not hold them any more
   */
  public static void reread(List<CheckedFile> files, Receiver receiver) {
    Sequencer sequencer = Sequencer.of(files);
    boolean goOn = true;
    for (int i = 0; goOn && i < files.size(); i++) {
      goOn = forEach(files.get(i), sequencer, receiver);
    }
  }

  static boolean forEach(CheckedFile file, Sequencer sequencer, Receiver receiver) {
    return file.file().readAll(file.open(), parsed -> take(file, parsed, sequencer, receiver));
  }

  private static boolean take(
      CheckedFile file, ParsedRecord parsed, Sequencer sequencer, Receiver receiver) {
    if (parsed instanceof ParsedRecord.Valid valid) {
      FileRecord record = valid.record();
      long sequence = sequencer.sequenceOf(record);
      if (!file.skippedOrders().has(record.messageGroup(), sequence)) {
        return receiver.take(valid.position(), record, sequence);
      }
      receiver.skip(record.messageGroup());
    } else if (parsed instanceof ParsedRecord.Invalid invalid) {
      receiver.skip(
          invalid
              .identity()
              .map(RecordIdentity::messageGroup)
              .filter(file.skippedOrders()::has)
              .orElseThrow(file::changed));
    } else if (parsed instanceof ParsedRecord.HeaderOrFooter) {
      receiver.skipHeaderOrFooter();
    }
    return true;
  }

  /** Takes one record after the other. */
  public interface Receiver {
    /** Returns whether it wants the next one. */
    boolean take(Position position, FileRecord record, long sequence);

    /** Is called for a record, right or wrong, that is left out. */
    default void skip(String orderId) {}

    /**
     * Is called for a header between records. It has a number of its own in checkpoints, where it
     * was a record of other data before.
     */
    default void skipHeaderOrFooter() {}
  }
}
