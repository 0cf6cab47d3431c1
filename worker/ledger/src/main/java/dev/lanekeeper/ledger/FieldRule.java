package dev.lanekeeper.ledger;

/** Parses and validates the text of one field. */
interface FieldRule<T> {
  T parse(String text) throws FieldException;
}
