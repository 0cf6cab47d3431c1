package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.internal.message.QueueGroup;

/** Thrown if a message was sent with a different message group from the one its body belongs to. */
final class MisroutedMessageException extends RejectedMessageException {
  private static final long serialVersionUID = 1L;

  MisroutedMessageException(Message message, String belongsTo) {
    super(
        (message.messageGroup().equals(message.messageId())
                    || QueueGroup.matches(message.messageGroup())
                ? "sent without a message group (see --group-key)"
                : "sent under message group \"" + message.messageGroup() + "\"")
            + ", but its body belongs to \""
            + belongsTo
            + "\"");
  }
}
