package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.message.ErrorText;

/**
 * The outcome of an operator's request for one of its items, such as one group of a redrive.
 * Immutable.
 *
 * @param detail the text for the operator; empty after a successful redrive
 */
public record ItemOutcome(Status status, String detail) {
  static final ItemOutcome STOPPED =
      new ItemOutcome(Status.STOPPED, "stopped before its next message");

  /** The kinds of outcome. */
  public enum Status {
    DONE,
    FAILED,
    /** The database or a service was unavailable. This outcome ends the whole request. */
    UNAVAILABLE,
    /** The item is unfinished, because the request was stopped. */
    STOPPED
  }

  static ItemOutcome done(String detail) {
    return new ItemOutcome(Status.DONE, detail);
  }

  static ItemOutcome failed(String detail) {
    return new ItemOutcome(Status.FAILED, detail);
  }

  static ItemOutcome unavailable(Throwable cause) {
    return new ItemOutcome(
        Status.UNAVAILABLE, "the database or a service is unavailable: " + ErrorText.brief(cause));
  }

  public boolean isDone() {
    return status == Status.DONE;
  }
}
