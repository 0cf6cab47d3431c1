package dev.lanekeeper.producer.generate;

/**
 * The fault rates of a generated ledger, each from 0 to 1. Immutable.
 *
 * @param duplicates the share of records that are repeated, up to 100 records later
 * @param reorder the share of records that are written after their successor
 * @param bad the share of records with an invalid value
 */
public record FaultRates(double duplicates, double reorder, double bad) {
  /** No faults. */
  public static final FaultRates NONE = new FaultRates(0, 0, 0);
}
