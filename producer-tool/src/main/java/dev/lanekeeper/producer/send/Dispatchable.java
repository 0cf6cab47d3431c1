package dev.lanekeeper.producer.send;

import dev.lanekeeper.producer.message.EventMessage;

/** A message together with its origin, such as a line of a file or a row of the outbox. */
public interface Dispatchable {
  EventMessage message();
}
