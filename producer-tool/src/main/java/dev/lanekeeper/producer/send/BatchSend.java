package dev.lanekeeper.producer.send;

import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.producer.message.BatchMessage;
import dev.lanekeeper.producer.record.FileRecord;
import dev.lanekeeper.producer.record.LedgerRecord;
import dev.lanekeeper.producer.record.Position;
import org.jspecify.annotations.Nullable;

/**
 * Sends checked files as ledger messages. They share one message group, so they are sent one at a
 * time. Single-use and not thread-safe.
 */
public final class BatchSend {
  private final GroupedSend send;
  private final String ledger;
  private final int size;
  private final int bodyBytes;
  private BatchMessage batch;
  private @Nullable Position begin;
  private long number;

  private BatchSend(GroupedSend send, String ledger, int size, int bodyBytes) {
    this.send = send;
    this.ledger = ledger;
    this.size = size;
    this.bodyBytes = bodyBytes;
    this.batch = new BatchMessage(ledger, size, bodyBytes);
  }

  /**
   * Sends until all ledger messages are confirmed or one fails permanently.
   *
   * @param size the maximum number of records per ledger message
   * @param bodyBytes the broker's maximum body size
   * @throws dev.lanekeeper.program.ProgramException before sending, if a single record is too large
   */
  public static SendResult of(
      CheckResult check, MessageSender sender, String ledger, int size, int bodyBytes) {
    check.requireBodies(bodyBytes - BatchMessage.AROUND);
    // No checkpoint is needed: the worker deduplicates the records by their own keys.
    GroupedSend grouped =
        new GroupedSend(sender, SendPolicy.of(1), Confirmations.NONE, Progress.NONE, () -> false);
    BatchSend send = new BatchSend(grouped, ledger, size, bodyBytes);
    try {
      if (CheckedRecords.forEach(check.files(), send::take)) {
        send.flush();
      }
    } finally {
      grouped.finish();
    }
    return new SendResult(grouped.confirmed(), 0, grouped.failures());
  }

  private boolean take(Position position, FileRecord fileRecord, long sequence) {
    LedgerRecord record = LedgerRecord.of(fileRecord);
    boolean goOn = true;
    if (!batch.add(record, sequence)) {
      goOn = flush();
      if (!batch.add(record, sequence)) {
        throw new IllegalStateException(position + ": it is too large for a ledger message");
      }
    }
    if (begin == null) {
      begin = position;
    }
    return goOn;
  }

  private boolean flush() {
    Position from = begin;
    if (from == null) {
      return true;
    }
    number++;
    boolean goOn = send.add(new PendingMessage(number, from, batch.message(number)));
    batch = new BatchMessage(ledger, size, bodyBytes);
    begin = null;
    return goOn;
  }
}
