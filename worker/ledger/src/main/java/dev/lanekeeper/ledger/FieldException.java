package dev.lanekeeper.ledger;

/** Thrown if the value of a field is invalid. The message says how to correct the value. */
final class FieldException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String problem;

  FieldException(String problem) {
    super(problem, null, false, false);
    this.problem = problem;
  }

  /** Returns the message, which begins with the field's name and value. */
  String problem() {
    return problem;
  }
}
