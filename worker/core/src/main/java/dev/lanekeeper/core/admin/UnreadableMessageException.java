package dev.lanekeeper.core.admin;

import java.io.IOException;

/**
 * A broker has answered, but has not returned a message. That does not prove that the message is
 * missing. The connection can still be used.
 */
final class UnreadableMessageException extends IOException {
  private static final long serialVersionUID = 1L;

  UnreadableMessageException(String reason) {
    super(reason);
  }

  UnreadableMessageException(IOException refusal) {
    super(refusal.getMessage(), refusal);
  }
}
