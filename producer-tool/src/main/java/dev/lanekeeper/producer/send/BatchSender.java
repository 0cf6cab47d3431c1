package dev.lanekeeper.producer.send;

import dev.lanekeeper.common.send.GroupDispatcher;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.producer.message.BatchMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends validated files as ledger messages, which each contain a batch of records. The messages
 * share one message group, so they are sent one at a time. Single-use and not thread-safe.
 */
public final class BatchSender {
  private final GroupDispatcher<PendingMessage> dispatcher;
  private final String ledger;
  private final int maxRecords;
  private final int maxBodyBytes;
  private BatchMessage batch;
  private @Nullable Position firstPosition;
  private long number;

  private BatchSender(
      GroupDispatcher<PendingMessage> dispatcher, String ledger, int maxRecords, int maxBodyBytes) {
    this.dispatcher = dispatcher;
    this.ledger = ledger;
    this.maxRecords = maxRecords;
    this.maxBodyBytes = maxBodyBytes;
    this.batch = new BatchMessage(ledger, maxRecords, maxBodyBytes);
  }

  /**
   * Sends until all ledger messages are confirmed or one fails permanently.
   *
   * @param maxRecords the maximum number of records per ledger message
   * @param maxBodyBytes the broker's maximum body size
   * @throws dev.lanekeeper.common.ProgramException before sending, if a single record is too large
   */
  public static SendResult send(
      CheckResult check, MessageSender sender, String ledger, int maxRecords, int maxBodyBytes) {
    check.requireBodiesFit(maxBodyBytes - BatchMessage.OVERHEAD_BYTES);
    // Progress is not saved. A rerun sends everything again, and the worker discards the repeated
    // records by their dedup keys.
    GroupDispatcher<PendingMessage> dispatcher =
        new GroupDispatcher<>(
            sender, SendPolicy.of(1).awaitingFailover(), (_, _) -> {}, () -> false);
    BatchSender batchSender = new BatchSender(dispatcher, ledger, maxRecords, maxBodyBytes);
    try {
      if (CheckedRecords.forEach(check.files(), batchSender::accept)) {
        batchSender.flush();
      }
    } finally {
      dispatcher.finish();
    }
    return new SendResult(dispatcher.confirmed(), 0, SendResult.Failure.allOf(dispatcher));
  }

  private boolean accept(Position position, FileRecord fileRecord, long sequence) {
    LedgerRecord record = LedgerRecord.of(fileRecord);
    boolean proceed = true;
    if (!batch.add(record, sequence)) {
      proceed = flush();
      if (!batch.add(record, sequence)) {
        throw new IllegalStateException(position + ": it is too large for a ledger message");
      }
    }
    if (firstPosition == null) {
      firstPosition = position;
    }
    return proceed;
  }

  private boolean flush() {
    Position from = firstPosition;
    if (from == null) {
      return true;
    }
    number++;
    boolean proceed = dispatcher.add(new PendingMessage(number, from, batch.message(number)));
    batch = new BatchMessage(ledger, maxRecords, maxBodyBytes);
    firstPosition = null;
    return proceed;
  }
}
