package dev.lanekeeper.worker.handler.ledger;

/** The state of an order, which decides the records that it accepts. Immutable. */
record LedgerOrder(boolean isDeleted, String currency) {}
