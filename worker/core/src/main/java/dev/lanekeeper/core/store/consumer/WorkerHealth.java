package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.api.internal.JsonTrees;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
 * @param rules the worker's rules; empty until its {@link Admission} adds them
 * @param advice how to go faster, if the worker is falling behind
 * @param site where the worker writes and receives; empty until its {@link Admission} adds it
 * @param handler the worker's handlers; empty if it reports only their names
 * @param waits the oldest unfinished message that it knows; empty until the heartbeat adds it
 * @param confirmedPause the start of the pause for which it has ended all its work
 */
public record WorkerHealth(
    List<Condition> conditions,
    OptionalLong backlog,
    Optional<ConsumerRules> rules,
    Optional<String> advice,
    Optional<WorkerSite> site,
    Optional<HandlerBuild> handler,
    Optional<WaitReport> waits,
    Optional<Instant> confirmedPause) {

  /** The state of a worker that has no problems and whose backlog is unknown. */
  public static final WorkerHealth GOOD = new WorkerHealth(List.of(), OptionalLong.empty());

  public WorkerHealth {
    conditions = List.copyOf(conditions);
  }

  public WorkerHealth(List<Condition> conditions, OptionalLong backlog) {
    this(conditions, backlog, Optional.empty(), Optional.empty());
  }

  public WorkerHealth(
      List<Condition> conditions,
      OptionalLong backlog,
      Optional<ConsumerRules> rules,
      Optional<String> advice) {
    this(
        conditions,
        backlog,
        rules,
        advice,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a copy with a report of waiting messages. */
  public WorkerHealth with(WaitReport report) {
    return new WorkerHealth(
        conditions, backlog, rules, advice, site, handler, Optional.of(report), confirmedPause);
  }

  /** Returns a copy that confirms the pause with the given start, or none. */
  public WorkerHealth confirming(Optional<Instant> pause) {
    return new WorkerHealth(conditions, backlog, rules, advice, site, handler, waits, pause);
  }

  /**
   * Returns the condition of a worker that waits because its rules differ from those of another.
   */
  public Optional<Condition> differentRules() {
    return conditions.stream()
        .filter(condition -> condition.kind() == Condition.Kind.DIFFERENT_RULES)
        .findFirst();
  }

  /** Returns JSON in ASCII, because the database's encoding may lack an error's characters. */
  String toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putArray("conditions").addAll(conditions.stream().map(Condition::toJson).toList());
    backlog.ifPresent(messages -> json.put("backlog", messages));
    rules.ifPresent(known -> json.set("rules", JsonTrees.object(known.byLabel())));
    advice.ifPresent(text -> json.put("advice", text));
    site.ifPresent(known -> json.set("site", known.toJson()));
    handler.ifPresent(known -> json.set("handler", known.toJson()));
    waits.ifPresent(known -> json.set("waits", known.toJson()));
    confirmedPause.ifPresent(since -> json.put("paused_at", since.toString()));
    return JsonTrees.ASCII.text(json);
  }

  static WorkerHealth fromJson(String consumerGroup, String text) {
    JsonNode json = JsonTrees.STANDARD.read(text);
    return new WorkerHealth(
        json.path("conditions").valueStream().map(Condition::fromJson).toList(),
        json.path("backlog").longValueOpt(),
        json.optional("rules").map(JsonTrees::strings).map(ConsumerRules::ofLabels),
        json.path("advice").stringValueOpt(),
        json.optional("site").map(WorkerSite::fromJson),
        json.optional("handler").map(HandlerBuild::fromJson),
        json.optional("waits").map(waits -> WaitReport.fromJson(consumerGroup, waits)),
        json.path("paused_at").stringValueOpt().map(Instant::parse));
  }
}
