package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.Receipt;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A discrepancy between a sent message and the database. Immutable.
 *
 * @param detail a description of what the database contains
 */
public record Finding(Kind kind, Receipt receipt, String detail) {

  /** The kinds of discrepancy. */
  public enum Kind {
    /** The database has no record of the message. */
    MISSING,
    /** The message was applied before an earlier message of its group. */
    OUT_OF_ORDER,
    /** Another message was applied with the same sequence number. */
    TWICE,
    /** Different content was applied under the message's dedup key. */
    OTHER_CONTENT,
    /** The message is held in the database until its group continues. */
    HELD,
    /** The message waits in the database for its turn. */
    DEFERRED,
    /** The message is a dead letter. */
    DEAD_LETTERED,
    /** The message was a dead letter, and an operator discarded it. */
    DISCARDED,
    /** The message was not applied, because a newer event of its group came first. */
    STALE,
    /** The consumer group ignores the message's type. */
    IGNORED,
    /** The message was applied with this content, but its order can no longer be checked. */
    EXPIRED;

    /** Returns the name used in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name used in text output. */
    public String displayName() {
      return label().replace('_', ' ').replace("dead lettered", "dead-lettered");
    }
  }

  /**
   * Returns the finding as JSON, including the fields of the producer's receipt for the message.
   */
  public ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("finding", kind.label());
    json.put("detail", detail);
    json.put("source", receipt.dedupKey().source());
    json.put("id", receipt.dedupKey().id());
    json.put("group", receipt.messageGroup());
    json.put("sequence", receipt.sequence());
    json.put("fingerprint", receipt.fingerprint());
    receipt.stored().ifPresent(stored -> json.put("message_id", stored.messageId()));
    return json;
  }

  /** Returns a one-line description. */
  @Override
  public String toString() {
    String message =
        receipt.sequence() > 0
            ? Long.toString(receipt.sequence())
            : "id '" + receipt.dedupKey().id() + "'";
    return receipt.messageGroup() + " " + message + ": " + kind.displayName() + ": " + detail;
  }
}
