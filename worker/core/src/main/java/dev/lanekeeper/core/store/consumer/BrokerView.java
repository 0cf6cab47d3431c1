package dev.lanekeeper.core.store.consumer;

import java.util.Locale;

/** How much a worker sees of the messages that wait in the broker. */
public enum BrokerView {
  /** It knows the age of the oldest message in each queue. */
  COMPLETE,
  /** It is set up to know only received messages: it has no NameServer, or an SQL filter. */
  NONE,
  /** The age is unknown for some queues, or has not been read yet. */
  PARTIAL,
  /** A NameServer or broker does not answer its requests for the backlog, or refuses them. */
  FAILING;

  /** Returns whether an age that the worker should know is unknown. */
  public boolean isImpaired() {
    return this == PARTIAL || this == FAILING;
  }

  /** Returns the name in the database. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
