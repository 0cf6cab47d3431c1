package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ProgramException;

/** Thrown if the outbox database is temporarily unreachable. */
public final class UnreachableException extends Exception {
  private static final long serialVersionUID = 1L;

  private final ProgramException failure;

  UnreachableException(ProgramException failure) {
    super(failure);
    this.failure = failure;
  }

  ProgramException cause() {
    return failure;
  }
}
