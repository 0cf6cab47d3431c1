package dev.lanekeeper.program.record;

/** Parses and validates the text of one field. */
interface FieldRule<T> {
  T parse(String text) throws FieldException;
}
