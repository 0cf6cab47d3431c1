package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.TimeGuess;
import java.time.Instant;

/** The two ways to read a date such as 01/02/2026. */
enum DateOrder {
  DAY_FIRST,
  MONTH_FIRST;

  /**
   * Returns the time in the form of {@link GroupTimes}; {@code NONE} if this order is impossible.
   */
  long read(TimeGuess guess) {
    Instant time = this == DAY_FIRST ? guess.dayFirst() : guess.monthFirst();
    return time == null ? GroupTimes.NONE : GroupTimes.valueOf(time);
  }
}
