package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import java.util.Locale;
import java.util.Optional;

/** Checks each record of an order against the previous one. Not thread-safe. */
final class OrderCheck {
  private final String id;
  private final int number;
  private final boolean numbered;
  private final long confirmed;
  private boolean created;
  private long lastSequence;
  private boolean mayRepeat;

  /**
   * @param number a small number that no other order has
   * @param numbered whether the first record has a sequence number, in which case all records must
   *     have one
   * @param confirmed the order's last sequence number that earlier runs have sent, or 0
   */
  OrderCheck(String id, int number, boolean numbered, long confirmed) {
    this.id = id;
    this.number = number;
    this.numbered = numbered;
    this.confirmed = confirmed;
  }

  String id() {
    return id;
  }

  int number() {
    return number;
  }

  /** Returns whether the records have explicit sequence numbers. */
  boolean isNumbered() {
    return numbered;
  }

  /** Returns the sequence number that the first record of this run should have. */
  long firstSequence() {
    return confirmed + 1;
  }

  /** Returns whether the order may have begun in an earlier run. */
  boolean isContinued() {
    return confirmed > 0 || !created;
  }

  /**
   * Returns whether the order may contain a duplicate sequence number. That is possible only if its
   * sequence numbers were not strictly increasing.
   */
  boolean mayRepeat() {
    return mayRepeat;
  }

  /**
   * Returns whether the given record has a sequence number although the order's first record has
   * none, or vice versa.
   */
  boolean hasDifferentNumbering(FileRecord record) {
    return record.sequence().isPresent() != numbered;
  }

  /** Checks the order's next record, and returns its problem if it has one. */
  Optional<String> checkNext(FileRecord record, long sequence) {
    if (hasDifferentNumbering(record)) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "order '%s' has records with seq and without; write it on all of them or on none",
              id));
    }
    created |=
        record instanceof LedgerRecord ledger && ledger.operation() == LedgerOperation.CREATE;
    long previous = lastSequence;
    lastSequence = sequence;
    if (sequence > previous) {
      return Optional.empty();
    }
    if (record instanceof LedgerRecord) {
      mayRepeat = true;
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "sequence %d of group '%s' comes after %d; sequence numbers must increase",
            sequence,
            id,
            previous));
  }
}
