package dev.lanekeeper.producer.send;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.send.GroupDispatcher;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.check.CheckedFile;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.producer.message.RecordMessages;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Sends the records of validated files. An order's next record is sent only after the broker has
 * confirmed the previous one, so the broker stores them in order. Records confirmed in an earlier
 * run are skipped. Single-use and not thread-safe.
 */
public final class LedgerSender {
  private final GroupDispatcher<PendingMessage> dispatcher;
  private final Confirmations confirmations;
  private final Progress progress;
  private long number;
  private long confirmedBefore;

  private LedgerSender(
      GroupDispatcher<PendingMessage> dispatcher, Confirmations confirmations, Progress progress) {
    this.dispatcher = dispatcher;
    this.confirmations = confirmations;
    this.progress = progress;
  }

  /**
   * Sends until all records are confirmed, one fails permanently, or a stop is requested. Then
   * waits for the messages in flight. Other errors, such as a changed file or a full disk, are
   * returned in the result.
   */
  public static SendResult send(
      List<CheckedFile> files,
      MessageSender sender,
      SendPolicy policy,
      Confirmations confirmations,
      Progress progress,
      BooleanSupplier stopRequested) {
    GroupDispatcher<PendingMessage> dispatcher =
        new GroupDispatcher<>(
            sender,
            policy,
            (pending, stored) -> {
              confirmations.add(pending, stored);
              progress.step();
            },
            stopRequested);
    LedgerSender ledgerSender = new LedgerSender(dispatcher, confirmations, progress);
    Optional<ProgramException> abortCause = Optional.empty();
    try {
      CheckedRecords.forEach(files, ledgerSender.receiver());
    } catch (ProgramException failure) {
      abortCause = Optional.of(failure);
    } catch (RuntimeException fault) {
      drain(dispatcher, abortCause);
      throw fault;
    }
    abortCause = drain(dispatcher, abortCause);
    return new SendResult(
        dispatcher.confirmed(),
        ledgerSender.confirmedBefore,
        SendResult.Failure.allOf(dispatcher),
        abortCause);
  }

  /** Waits for all messages in flight despite further errors, and returns the first error. */
  private static Optional<ProgramException> drain(
      GroupDispatcher<PendingMessage> dispatcher, Optional<ProgramException> earlierCause) {
    Optional<ProgramException> abortCause = earlierCause;
    while (dispatcher.hasMessagesInFlight() && !Thread.currentThread().isInterrupted()) {
      try {
        dispatcher.finish();
      } catch (ProgramException failure) {
        abortCause = abortCause.isPresent() ? abortCause : Optional.of(failure);
      }
    }
    return abortCause;
  }

  private CheckedRecords.Receiver receiver() {
    return new CheckedRecords.Receiver() {
      @Override
      public boolean accept(Position position, FileRecord record, long sequence) {
        return LedgerSender.this.accept(position, record, sequence);
      }

      @Override
      public void skipHeaderOrFooter() {
        number++;
      }
    };
  }

  private boolean accept(Position position, FileRecord record, long sequence) {
    long recordNumber = number++;
    if (confirmations.contains(recordNumber)) {
      confirmedBefore++;
      progress.step();
      return true;
    }
    return dispatcher.add(
        new PendingMessage(recordNumber, position, RecordMessages.of(record, sequence)));
  }
}
