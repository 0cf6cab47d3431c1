package dev.lanekeeper.producer.send;

import dev.lanekeeper.producer.check.CheckedFile;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.producer.record.FileRecord;
import dev.lanekeeper.producer.record.Position;
import dev.lanekeeper.program.ProgramException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Sends checked files. An order's next record is sent only after the previous one is confirmed, so
 * the broker stores them in order. Records confirmed in an earlier run are skipped. Single-use and
 * not thread-safe.
 */
public final class LedgerSend {
  private final GroupedSend send;
  private final Confirmations confirmations;
  private final Progress progress;
  private long number;
  private long confirmedBefore;

  private LedgerSend(GroupedSend send, Confirmations confirmations, Progress progress) {
    this.send = send;
    this.confirmations = confirmations;
    this.progress = progress;
  }

  /**
   * Sends until all records are confirmed, one fails permanently, or a stop is requested. Then
   * waits for the messages in flight. Other errors, such as a changed file or a full disk, are
   * returned in the result.
   */
  public static SendResult of(
      List<CheckedFile> files,
      MessageSender sender,
      SendPolicy policy,
      Confirmations confirmations,
      Progress progress,
      BooleanSupplier stopRequested) {
    GroupedSend grouped = new GroupedSend(sender, policy, confirmations, progress, stopRequested);
    LedgerSend send = new LedgerSend(grouped, confirmations, progress);
    Optional<ProgramException> broken = Optional.empty();
    try {
      CheckedRecords.forEach(files, send.receiver());
    } catch (ProgramException failure) {
      broken = Optional.of(failure);
    } catch (RuntimeException fault) {
      finished(grouped, broken);
      throw fault;
    }
    broken = finished(grouped, broken);
    return new SendResult(grouped.confirmed(), send.confirmedBefore, grouped.failures(), broken);
  }

  /** Waits for all messages in flight despite further errors, and returns the first error. */
  private static Optional<ProgramException> finished(
      GroupedSend grouped, Optional<ProgramException> before) {
    Optional<ProgramException> broken = before;
    while (grouped.isUnderWay() && !Thread.currentThread().isInterrupted()) {
      try {
        grouped.finish();
      } catch (ProgramException again) {
        broken = broken.isPresent() ? broken : Optional.of(again);
      }
    }
    return broken;
  }

  private CheckedRecords.Receiver receiver() {
    return new CheckedRecords.Receiver() {
      @Override
      public boolean take(Position position, FileRecord record, long sequence) {
        return LedgerSend.this.take(position, record, sequence);
      }

      @Override
      public void skipHeaderOrFooter() {
        number++;
      }
    };
  }

  private boolean take(Position position, FileRecord record, long sequence) {
    long own = number++;
    if (confirmations.contains(own)) {
      confirmedBefore++;
      progress.step();
      return true;
    }
    return send.add(new PendingMessage(own, position, RecordMessages.of(record, sequence)));
  }
}
