package dev.lanekeeper.worker.store;

import java.time.Instant;

/** A period that includes its start and excludes its end, so that periods can adjoin. Immutable. */
public record Period(Instant since, Instant until) {
  /** Every time that a database can have stored. */
  public static final Period ALL = new Period(Instant.EPOCH, Instant.parse("9999-01-01T00:00:00Z"));
}
