package dev.lanekeeper.common.send;

/** A message together with its origin, such as a line of a file or a row of the outbox. */
public interface Dispatchable {
  EventMessage message();
}
