package dev.lanekeeper.ledger;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.api.ledger.LedgerOperation;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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

  /** Casts a file record to a ledger record, or throws if it has another type. */
  public static LedgerRecord of(FileRecord record) {
    if (record instanceof LedgerRecord ledger) {
      return ledger;
    }
    throw new IllegalArgumentException("not a ledger record");
  }

  /** Returns the order id, which is the message group. */
  @Override
  public String messageGroup() {
    return orderId;
  }

  /** Returns the message body: canonical JSON, without absent fields. */
  public byte[] body(long number) {
    // Add the fields in alphabetical order, so that CanonicalJson need not sort them.
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    money.ifPresent(value -> {
      body.put(Field.AMOUNT.label(), value.amount());
      body.put(Field.CURRENCY.label(), value.currency());
    });
    if (last) {
      body.put(Field.LAST.label(), true);
    }
    note.ifPresent(text -> body.put(Field.NOTE.label(), text));
    occurredAt.ifPresent(time -> body.put(Field.OCCURRED_AT.label(), EventTime.format(time)));
    body.put(Field.OP.label(), operation.tag());
    body.put(Field.ORDER_ID.label(), orderId);
    body.put(Field.SEQ.label(), number);
    transactionId.ifPresent(id -> body.put(Field.TXN_ID.label(), id));
    return CanonicalJson.write(body);
  }
}
