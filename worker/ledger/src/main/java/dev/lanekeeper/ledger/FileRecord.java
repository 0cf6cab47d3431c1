package dev.lanekeeper.ledger;

import java.util.OptionalLong;

/** A valid record, ready to become a message. */
public sealed interface FileRecord permits LedgerRecord, GenericRecord {

  /** Returns the message group, whose records are sent and applied in order. */
  String messageGroup();

  /** Returns the 1-based sequence number, or empty if records are numbered in file order. */
  OptionalLong sequence();
}
