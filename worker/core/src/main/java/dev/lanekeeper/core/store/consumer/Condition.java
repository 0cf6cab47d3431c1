package dev.lanekeeper.core.store.consumer;

import java.util.Arrays;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A status of a consumer group that is shown to operators, such as an outage or a pause. Immutable.
 *
 * @param summary a short sentence without a final period
 * @param detail the cause and the next step; may be empty
 */
public record Condition(Kind kind, String summary, String detail) {

  /** The kinds of conditions, the most urgent first. */
  public enum Kind {
    LOST_COMMITS,
    BROKER_OUTAGE,
    PROCESSING_OUTAGE,
    /** Many groups fail in a worker, and none succeeds. */
    FAILING,
    MISSING_BROKER,
    /** Producers write to queues that no consumer reads. */
    UNREAD_QUEUES,
    HANGING_HANDLER,
    BLOCKED_QUEUES,
    /** A worker does not receive, because its topic or rules differ from those of another one. */
    DIFFERENT_RULES,
    /** A kind that a newer worker has reported and that this version does not know. */
    OTHER,
    UNKNOWN,
    NO_WORKER,
    PARKED,
    /** A message has waited in the database's outbox for a minute. */
    OUTBOX_STUCK,
    PAUSED,
    /** The oldest {@link UnfinishedMessage} has waited for five minutes. */
    LATE,
    /** Deferred messages have reached their limit, so further ones block their queue. */
    DEFERRAL_LIMIT,
    /** Live workers run different code, as is normal during an update. */
    DIFFERENT_HANDLERS,
    OK;

    /** Returns the name in the database and in JSON output. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Kind ofLabel(String label) {
      return Arrays.stream(values())
          .filter(kind -> kind.label().equals(label))
          .findFirst()
          .orElse(OTHER);
    }
  }

  /** Returns whether an operator has to act. */
  public boolean isProblem() {
    return kind != Kind.OK && kind != Kind.PAUSED;
  }

  /** Returns the JSON form that heartbeats store and commands print. */
  public ObjectNode toJson() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("kind", kind.label())
        .put("summary", summary)
        .put("detail", detail);
  }

  static Condition fromJson(JsonNode json) {
    return new Condition(
        Kind.ofLabel(json.path("kind").asString("")),
        json.path("summary").asString(""),
        json.path("detail").asString(""));
  }
}
