package dev.lanekeeper.producer.send;

import dev.lanekeeper.api.Receipt;

/** Tracks which messages the broker has confirmed as stored. Not thread-safe. */
public interface Confirmations {
  /** An implementation that records nothing. */
  Confirmations NONE = (_, _) -> {};

  /**
   * Returns whether a record has already been confirmed.
   *
   * @param number the record's index across all input files
   */
  default boolean contains(long number) {
    return false;
  }

  /** Records the confirmation of a message. */
  void add(PendingMessage message, Receipt.Stored stored);
}
