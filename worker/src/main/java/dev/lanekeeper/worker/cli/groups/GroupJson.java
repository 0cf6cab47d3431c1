package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import dev.lanekeeper.worker.operate.GroupReport;
import dev.lanekeeper.worker.store.HeldSummary;
import dev.lanekeeper.worker.store.ReportQueries;
import java.io.PrintWriter;
import java.util.Base64;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prints the details of a group as JSON. */
final class GroupJson {
  private GroupJson() {}

  static void print(PrintWriter out, GroupReport.Detail detail, String explanation) {
    ReportQueries.Group group = detail.group();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("group", group.key().name());
    json.put("topic", group.key().topic());
    json.put("consumer_group", ConsumerNames.groupOf(group.key().consumerGroup()));
    json.put("state", group.state().label());
    group.reason().ifPresent(reason -> json.put("reason", reason));
    json.put("since", group.changedAt().toString());
    json.put("by", group.changedBy());
    json.put("last_sequence", group.lastSequence());
    group.missingSequence().ifPresent(missing -> json.put("missing", missing));
    json.put("held", group.heldCount());
    json.put("deferred", detail.deferred());
    json.put("explanation", explanation);
    detail
        .contradicted()
        .ifPresent(content -> {
          json.put("earlier_fingerprint", content.fingerprint());
          json.put("earlier_content", content.text().orElse(null));
        });
    detail.firstMessage().ifPresent(first -> put(json.putObject("head"), first));
    detail.originalPayload().ifPresent(original -> putBody(json.putObject("original"), original));
    ArrayNode messages = json.putArray("messages");
    detail.held().forEach(held -> put(messages.addObject(), held));
    json.put("more_dead_letters", detail.hasMoreDeadLetters());
    ArrayNode actions = json.putArray("actions");
    detail.actions().forEach(action -> put(actions.addObject(), action));
    out.println(json);
  }

  private static void put(ObjectNode json, HeldMessage head) {
    json.put("id", head.dedupKey().toString());
    putBody(json, head.raw().body());
  }

  /** Adds a payload as text or, if it is binary, in Base64. */
  static void putBody(ObjectNode json, byte[] body) {
    BodyText.decode(body)
        .ifPresentOrElse(
            text -> json.put("body", text),
            () -> json.put("body_base64", Base64.getEncoder().encodeToString(body)));
  }

  private static void put(ObjectNode json, HeldSummary held) {
    json.put("position", held.position());
    held.sequence().ifPresent(sequence -> json.put("sequence", sequence));
    json.put("status", held.status());
    json.put("why", held.reason());
    json.put("id", held.dedupKey().toString());
    json.put("attempts", held.attempts());
    held.lastError().ifPresent(error -> json.put("last_error", error));
    json.put("held_at", held.heldAt().toString());
    json.put("message_id", held.messageId());
    json.put("fingerprint", held.fingerprint());
  }

  private static void put(ObjectNode json, OperatorActions.Entry action) {
    json.put("action", action.action());
    json.put("by", action.author());
    json.put("at", action.doneAt().toString());
    json.put("messages", action.messages());
    json.put("reason", action.reason());
  }
}
