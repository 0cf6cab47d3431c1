package dev.lanekeeper.core.process;

/** Thrown to end an attempt if deferred messages of the same group must be processed first. */
final class BehindDeferredException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BehindDeferredException() {
    super(
        "the group has earlier deferred messages",
        null,
        /* enableSuppression= */ true,
        /* writableStackTrace= */ false);
  }
}
