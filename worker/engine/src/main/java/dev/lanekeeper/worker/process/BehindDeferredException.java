package dev.lanekeeper.worker.process;

/** Ends an attempt, because deferred messages of its group must be settled first. */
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
