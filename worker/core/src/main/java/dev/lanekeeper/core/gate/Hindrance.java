package dev.lanekeeper.core.gate;

/** A reason for a consumer not to work as usual. Each has one part that sets and clears it. */
public enum Hindrance {
  /** The start has not finished. */
  STARTING,
  /**
   * The consumer is stopping. The stop halts receiver and lanes itself, in the order of its mode.
   */
  STOPPING,
  /** The consumer group is paused in the database. */
  PAUSED,
  /** The consumer waits until no live worker has another topic or other rules. */
  NOT_ADMITTED,
  /** The rules are not recorded yet, because deferred messages of earlier rules come first. */
  EARLIER_RULES,
  /** The database lacks messages that the broker counts as acknowledged. */
  LOST_COMMITS,
  /** Every message fails. */
  FAILING,
  /** Every message has failed, and none has ever succeeded, as with a bad release. */
  FAILING_SINCE_START,
  /** The failing consumer leaves the messages to a healthy one. */
  STANDBY,
  /** Receive calls fail. */
  BROKER_OUTAGE,
  /** The database or a service of the handler fails. */
  PROCESSING_OUTAGE,
  /** The consumer has returned its messages during such an outage, and waits for its next trial. */
  AWAITING_TRIAL,
  /** The consumer has a shipment that it can neither process, store nor return to the broker. */
  KEEPING
}
