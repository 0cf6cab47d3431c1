package dev.lanekeeper.worker.order;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.worker.message.Decoder;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.message.UndecodableMessageException;
import dev.lanekeeper.worker.store.FirstSequence;
import dev.lanekeeper.worker.store.GroupKey;
import dev.lanekeeper.worker.store.HeldMessages;
import dev.lanekeeper.worker.store.Inbox;
import org.jdbi.v3.core.Handle;

/**
 * Recognizes messages that cannot break the order of their group, whatever their offset.
 * Thread-safe.
 */
public final class OffsetExemption {
  private final Decoder decoder;
  private final FirstSequence firstSequence;
  private final Inbox inbox = new Inbox();
  private final HeldMessages heldMessages = new HeldMessages();

  public OffsetExemption(Decoder decoder, FirstSequence firstSequence) {
    this.decoder = decoder;
    this.firstSequence = firstSequence;
  }

  /**
   * Returns whether the message has no group, is ordered by its sequence number, or is a duplicate.
   */
  boolean appliesTo(Handle handle, RawMessage delivered) {
    RawMessage raw = decoder.grouped(delivered);
    Message message = decode(raw);
    GroupKey group = new GroupKey(message.consumerGroup(), raw.topic(), raw.messageGroup());
    return raw.isUngrouped()
        || (message.sequence().isPresent() && firstSequence != FirstSequence.ANY)
        || !heldMessages.find(handle, group, message.dedupKey()).isEmpty()
        || inbox.find(handle, message.consumerGroup(), message.dedupKey()).isPresent();
  }

  private Message decode(RawMessage raw) {
    try {
      return decoder.decode(raw);
    } catch (UndecodableMessageException undecodable) {
      return decoder.undecodable(raw);
    }
  }
}
