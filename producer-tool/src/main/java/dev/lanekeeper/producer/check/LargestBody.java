package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.Position;

/** The position and size of the largest message body. Immutable. */
public record LargestBody(Position position, int bytes) {

  /** Returns the larger body, or the first if the sizes are equal. */
  static LargestBody max(LargestBody first, LargestBody second) {
    return second.bytes() > first.bytes() ? second : first;
  }
}
