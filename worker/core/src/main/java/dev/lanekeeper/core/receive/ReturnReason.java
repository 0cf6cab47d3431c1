package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ReceiveBudget;

/** Why a worker does not finish received messages. */
public enum ReturnReason {
  /** The lanes are halted, a lease has ended, or the receive call was abandoned. */
  UNPROCESSED,
  /** The {@link ReceiveBudget} has refused their bodies. */
  NO_MEMORY,
  /** They could overtake unordered deliveries of their queue, or the database cannot tell. */
  OVERTAKING
}
