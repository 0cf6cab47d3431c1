package dev.lanekeeper.api.internal;

import dev.lanekeeper.api.RejectedMessageException;

/**
 * Thrown if a body lacks what a handler reads from it. Unlike with a handler's own rejection, the
 * mistake can be the handler's, such as a wrong pointer.
 */
public final class UnexpectedBodyException extends RejectedMessageException {
  private static final long serialVersionUID = 1L;

  public UnexpectedBodyException(String reason) {
    super(reason);
  }
}
