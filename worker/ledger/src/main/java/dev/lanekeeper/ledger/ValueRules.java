package dev.lanekeeper.ledger;

import java.util.Optional;

/**
 * The options that decide how ambiguous values are read. Immutable.
 *
 * @param numbers the format of amounts in CSV and in JSON strings
 * @param times the rules for times that are not RFC 3339
 * @param idSpaces the handling of white space around ids; empty if the option is not set
 * @param backticks the handling of a backtick before a CSV value; empty if the option is not set
 * @param nulls the handling of the CSV value {@code NULL}; empty if the option is not set
 */
public record ValueRules(
    NumberFormat numbers,
    TimeRules times,
    Optional<Cleanup> idSpaces,
    Optional<Cleanup> backticks,
    Optional<Cleanup> nulls) {

  /** Returns the default rules with the given number format. */
  public static ValueRules of(NumberFormat numbers) {
    return new ValueRules(
        numbers, TimeRules.NONE, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns a copy with another number format. */
  public ValueRules with(NumberFormat other) {
    return new ValueRules(other, times, idSpaces, backticks, nulls);
  }

  boolean removesIdSpaces() {
    return idSpaces.orElse(Cleanup.KEEP) == Cleanup.REMOVE;
  }
}
