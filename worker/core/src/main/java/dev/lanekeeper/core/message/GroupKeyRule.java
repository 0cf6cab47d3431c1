package dev.lanekeeper.core.message;

/** Chooses the message group of a message that was sent without one. Immutable. */
public sealed interface GroupKeyRule {
  String QUEUE = "queue";
  String MESSAGE = "message";

  /**
   * Returns the group for a message that was sent without one. On entry, the message has the {@link
   * QueueGroup} that all ungrouped messages of its queue share.
   *
   * @throws UndecodableMessageException if this rule reads the group from fields of the message,
   *     and their value is missing or is not a valid group name
   */
  String groupOf(RawMessage raw);

  /** Uses one group per queue, which preserves the order of each queue. */
  record ByQueue() implements GroupKeyRule {
    @Override
    public String groupOf(RawMessage raw) {
      return raw.messageGroup();
    }
  }

  /** Puts each message in its own group, so no order is preserved. */
  record ByMessage() implements GroupKeyRule {
    @Override
    public String groupOf(RawMessage raw) {
      return raw.messageId();
    }
  }

  /** Reads the group from fields of the message. */
  record ByFields(KeyExpression fields) implements GroupKeyRule {
    @Override
    public String groupOf(RawMessage raw) {
      String group = KeyLimit.MESSAGE_GROUP.check(fields.key(raw, KeyLimit.MESSAGE_GROUP));
      if (QueueGroup.matches(group)) {
        throw new UndecodableMessageException(
            "the value of " + fields + " starts with the reserved prefix " + QueueGroup.PREFIX);
      }
      return group;
    }
  }
}
