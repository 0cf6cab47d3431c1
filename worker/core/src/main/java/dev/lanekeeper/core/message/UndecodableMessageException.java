package dev.lanekeeper.core.message;

import dev.lanekeeper.api.RejectedMessageException;

/** Thrown if a message cannot be decoded with the format and key settings of its consumer group. */
public final class UndecodableMessageException extends RejectedMessageException {
  private static final long serialVersionUID = 1L;

  UndecodableMessageException(String reason) {
    super(reason);
  }

  UndecodableMessageException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
