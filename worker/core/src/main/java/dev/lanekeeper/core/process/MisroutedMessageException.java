package dev.lanekeeper.core.process;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.message.QueueGroup;
import java.util.Optional;

/** Thrown if a message was sent with a different message group from the one its body belongs to. */
final class MisroutedMessageException extends RejectedMessageException {
  private static final long serialVersionUID = 1L;

  /** Throws unless the handler derives the group that the producer has set. */
  static void requireOwnGroup(MessageHandler handler, Message message) {
    Optional<String> owner = handler.messageGroupOf(message);
    if (owner.isPresent() && !owner.get().equals(message.messageGroup())) {
      throw new MisroutedMessageException(message, owner.get());
    }
  }

  private MisroutedMessageException(Message message, String belongsTo) {
    super(
        (message.messageGroup().equals(message.messageId())
                    || QueueGroup.matches(message.messageGroup())
                ? StoredAdvice.NO_GROUP.toString()
                : "sent under message group \"" + message.messageGroup() + "\"")
            + ", but its body belongs to \""
            + belongsTo
            + "\"");
  }
}
