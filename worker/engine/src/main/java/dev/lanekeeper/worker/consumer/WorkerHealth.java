package dev.lanekeeper.worker.consumer;

import dev.lanekeeper.api.internal.JsonTrees;
import java.util.List;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The state that a worker reports with its heartbeat. It is stored as JSON, so that a new version
 * can report more without a migration. Immutable.
 *
 * @param conditions the current problems, such as outages
 * @param backlog the number of unacknowledged messages in the broker; empty if it is unknown
 */
public record WorkerHealth(List<Condition> conditions, OptionalLong backlog) {
  /** The state of a worker that has no problems and whose backlog is unknown. */
  public static final WorkerHealth GOOD = new WorkerHealth(List.of(), OptionalLong.empty());

  public WorkerHealth {
    conditions = List.copyOf(conditions);
  }

  String toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putArray("conditions").addAll(conditions.stream().map(Condition::toJson).toList());
    backlog.ifPresent(messages -> json.put("backlog", messages));
    return JsonTrees.STANDARD.text(json);
  }

  static WorkerHealth fromJson(String text) {
    JsonNode json = JsonTrees.STANDARD.read(text);
    return new WorkerHealth(
        json.path("conditions").valueStream().map(Condition::fromJson).toList(),
        json.path("backlog").longValueOpt());
  }
}
