package dev.lanekeeper.producer.record;

import dev.lanekeeper.api.ledger.LedgerOperation;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One validated event of an order. Values are normalized, so equality does not depend on their
 * spelling in the file. Immutable.
 *
 * @param transactionId the transaction to create or modify; optional only for a delete
 * @param sequence the sequence number from 1; empty if records are numbered in file order
 * @param money the amount and currency; optional only for a delete
 * @param last whether this record ends the order
 */
public record LedgerRecord(
    LedgerOperation operation,
    String orderId,
    Optional<String> transactionId,
    OptionalLong sequence,
    Optional<Money> money,
    Optional<OffsetDateTime> occurredAt,
    Optional<String> note,
    boolean last)
    implements FileRecord {

  /** Casts a record from a file that was read as a ledger. */
  public static LedgerRecord of(FileRecord record) {
    if (record instanceof LedgerRecord ledger) {
      return ledger;
    }
    throw new IllegalArgumentException("not a ledger record");
  }

  /** Returns the order id unchanged. */
  @Override
  public String messageGroup() {
    return orderId;
  }
}
