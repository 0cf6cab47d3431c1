package dev.lanekeeper.worker.handler.ledger;

/**
 * The state of an order in the sample ledger: whether it is deleted, and its currency. Immutable.
 */
record LedgerOrder(boolean isDeleted, String currency) {}
