package dev.lanekeeper.core.receive.order;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.inbox.Inbox;
import org.jdbi.v3.core.Handle;

/**
 * Recognizes messages that cannot break the order of their group, whatever their offset.
 * Thread-safe.
 */
public final class OffsetExemption {
  private final Decoder decoder;
  private final SequencePolicy sequences;
  private final Inbox inbox = new Inbox();
  private final HeldMessages heldMessages = new HeldMessages();
  private final DeferredMessages deferred = new DeferredMessages();

  public OffsetExemption(Decoder decoder, SequencePolicy sequences) {
    this.decoder = decoder;
    this.sequences = sequences;
  }

  /**
   * Returns whether the message has no group, is ordered by its sequence number, or is a duplicate.
   */
  boolean appliesTo(Handle handle, RawMessage delivered) {
    RawMessage raw = decoder.grouped(delivered);
    Message message = decoder.decode(raw).message();
    GroupKey group = new GroupKey(message.consumerGroup(), raw.topic(), raw.messageGroup());
    // The tables are read in the order in which a message passes them, so none can be missed.
    return raw.isUngrouped()
        || (message.sequence().isPresent()
            && sequences.isConsecutive()
            && sequences.first() != FirstSequence.ANY)
        || deferred.contains(handle, group, message.dedupKey())
        || !heldMessages.find(handle, group, message.dedupKey()).isEmpty()
        || inbox.find(handle, message.consumerGroup(), message.dedupKey()).isPresent();
  }
}
