package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.deferred.DeferredGroup;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.engine.internal.operate.LongestWait;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import dev.lanekeeper.engine.internal.store.LeftBehind;
import dev.lanekeeper.outbox.OutboxBacklog;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.operate.WaitText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prints the status of a consumer group as text or JSON. */
final class StatusView {
  private final ConsumerStatus status;
  private final Optional<String> topic;
  private final List<RequestProgress> requests;
  private final List<OutboxBacklog> outbox;
  private final List<LeftBehind> leftBehind;

  /**
   * @param topic the topic of the status, if its consumer group has several
   */
  StatusView(
      ConsumerStatus status,
      Optional<String> topic,
      List<RequestProgress> requests,
      List<OutboxBacklog> outbox,
      List<LeftBehind> leftBehind) {
    this.leftBehind = leftBehind;
    this.outbox = outbox;
    this.status = status;
    this.topic = topic;
    this.requests = requests;
  }

  /**
   * Prints the consumer group's health, its workers and its unfinished operator requests, such as
   * redrives, as text.
   */
  void print(PrintWriter out) {
    out.println(
        "consumer group "
            + ConsumerNames.groupOf(status.consumerGroup())
            + topic.map(name -> " in topic " + name).orElse("")
            + status.pause().map(StatusView::describe).orElse(" is not paused"));
    for (Condition condition : status.conditions(outbox)) {
      out.println(BodyText.escape((condition.summary() + ". " + condition.detail()).strip()));
    }
    for (LeftBehind left : leftBehind) {
      out.println(
          "warning: " + left.describe() + ": " + LeftBehind.CONSEQUENCE + "; " + LeftBehind.REMEDY);
    }
    if (status.backlog().isPresent()) {
      out.println("backlog: " + CountText.of(status.backlog().getAsLong(), "message"));
    } else if (status.isBrokerWatched()) {
      out.println("backlog: unknown");
    }
    printLongestWait(out);
    if (status.pausedGroups() > 0) {
      out.println("paused: " + CountText.of(status.pausedGroups(), "group"));
    }
    printDeferred(out);
    printOutbox(outbox, out);
    printWorkers(out);
    if (!requests.isEmpty()) {
      out.println();
      requestTable(requests).print(out, OutputFormat.TABLE);
    }
  }

  private static Table requestTable(List<RequestProgress> requests) {
    Table table =
        new Table(
            "request", "action", "state", "finished", "failed", "process", "since", "by", "reason");
    for (RequestProgress progress : requests) {
      Request request = progress.request();
      table.row(
          request.id(),
          request.kind().label(),
          requestState(progress),
          progress.finished() + " of " + progress.items(),
          progress.failed(),
          progress.owner().orElse(""),
          progress.createdAt(),
          request.operator().author(),
          request.operator().reason());
    }
    return table;
  }

  private static void putRequest(ObjectNode row, RequestProgress progress) {
    Request request = progress.request();
    row.put("id", request.id());
    row.put("action", request.kind().label());
    row.put("state", requestState(progress));
    row.put("items", progress.items());
    row.put("finished", progress.finished());
    row.put("failed", progress.failed());
    row.put("processed", progress.processed());
    progress.owner().ifPresent(owner -> row.put("process", owner));
    row.put("since", progress.createdAt().toString());
    row.put("by", request.operator().author());
    row.put("reason", request.operator().reason());
  }

  private static String requestState(RequestProgress progress) {
    if (progress.isStopRequested()) {
      return "stopping";
    }
    return progress.owner().isPresent() ? "running" : "waiting";
  }

  private void printLongestWait(PrintWriter out) {
    LongestWait wait = status.longestWait();
    out.println(
        "oldest unfinished message: "
            + BodyText.escape(WaitText.figure(wait))
            + WaitText.limit(wait).map(limit -> ". " + limit).orElse(""));
  }

  private static ObjectNode json(LongestWait wait) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putNull("age_seconds").putNull("place");
    wait.message().ifPresent(message -> json.setAll(message.toJson()));
    json.put("age_seconds", wait.age().map(Duration::toSeconds).orElse(null));
    wait.missingSequence().ifPresent(number -> json.put("missing_sequence", number));
    return json.put("broker_seen", wait.coverage() == LongestWait.Coverage.BACKLOG);
  }

  private void printDeferred(PrintWriter out) {
    if (status.deferred().isEmpty()) {
      return;
    }
    out.println(
        "deferred: "
            + CountText.of(status.deferredMessages(), "message")
            + " in "
            + CountText.of(status.deferred().size(), "group")
            + "; most in "
            + status.hotGroups().stream()
                .map(group -> BodyText.escape(group.key().name()) + " (" + group.messages() + ")")
                .collect(Collectors.joining(", ")));
  }

  static void printOutbox(List<OutboxBacklog> outbox, PrintWriter out) {
    outbox.forEach(backlog -> out.println("outbox: " + BodyText.escape(backlog.describe())));
  }

  private static void putOutbox(ObjectNode row, OutboxBacklog backlog) {
    row.put("topic", backlog.topic());
    row.put("unsent", backlog.unsent());
    row.put("relay_running", backlog.relay().isRunning());
    row.put("oldest_seconds", backlog.oldestAge().toSeconds());
    row.put("failed_sends", backlog.failedSends());
    backlog.lastError().ifPresent(error -> row.put("last_error", error));
  }

  private void printWorkers(PrintWriter out) {
    if (status.workers().isEmpty()) {
      out.println("no worker is running");
      return;
    }
    Table table =
        new Table(
            "host",
            "process",
            "version",
            "mode",
            "state",
            "running",
            "started",
            "last_heartbeat",
            "handler");
    for (WorkerRow worker : status.workers()) {
      table.row(
          worker.identity().host(),
          worker.identity().processId(),
          worker.identity().version(),
          worker.identity().mode(),
          worker.stateLabel(),
          worker.running(),
          worker.startedAt(),
          worker.heartbeatAt(),
          worker.handler().label());
    }
    table.print(out, OutputFormat.TABLE);
  }

  private static String describe(ConsumerPause pause) {
    return " is paused by "
        + pause.author()
        + " since "
        + pause.since()
        + pause.until().map(until -> ", until " + until).orElse("")
        + ": "
        + pause.reason();
  }

  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("consumer_group", ConsumerNames.groupOf(status.consumerGroup()));
    topic.ifPresent(name -> json.put("topic", name));
    json.put("paused", status.pause().isPresent());
    status
        .pause()
        .ifPresent(pause -> {
          ObjectNode detail = json.putObject("pause");
          detail.put("by", pause.author());
          detail.put("reason", pause.reason());
          detail.put("since", pause.since().toString());
          pause.until().ifPresent(until -> detail.put("until", until.toString()));
        });
    json.put("state", status.conditions(outbox).getFirst().kind().label());
    json.putArray("conditions")
        .addAll(status.conditions(outbox).stream().map(Condition::toJson).toList());
    json.put("parked", status.parked());
    json.put("paused_groups", status.pausedGroups());
    json.set("oldest_unfinished", json(status.longestWait()));
    status.backlog().ifPresent(backlog -> json.put("backlog", backlog));
    ArrayNode losses = json.putArray("lost_commits");
    for (CommitLoss loss : status.losses()) {
      losses
          .addObject()
          .put("topic", loss.topic())
          .put("evidence", loss.evidence())
          .put("detected", loss.detectedAt().toString())
          .put("reset_to", loss.resetTo().toString());
    }
    json.put("deferred", status.deferredMessages());
    ArrayNode hotGroups = json.putArray("hot_groups");
    for (DeferredGroup group : status.hotGroups()) {
      hotGroups
          .addObject()
          .put("topic", group.key().topic())
          .put("group", group.key().name())
          .put("deferred", group.messages())
          .put("waited_seconds", group.oldest().toSeconds());
    }
    ArrayNode workers = json.putArray("workers");
    for (WorkerRow worker : status.workers()) {
      ObjectNode row = workers.addObject();
      row.put("topic", worker.identity().topic());
      row.put("host", worker.identity().host());
      row.put("process", worker.identity().processId());
      row.put("version", worker.identity().version());
      row.put("mode", worker.identity().mode());
      row.put("state", worker.stateLabel());
      row.put("running", worker.running());
      row.put("started", worker.startedAt().toString());
      row.put("last_heartbeat", worker.heartbeatAt().toString());
      row.put("handler", worker.handler().name());
      row.put("handler_digest", worker.handler().code());
    }
    ArrayNode rows = json.putArray("requests");
    requests.forEach(progress -> putRequest(rows.addObject(), progress));
    ArrayNode topics = json.putArray("outbox");
    outbox.forEach(backlog -> putOutbox(topics.addObject(), backlog));
    ArrayNode others = json.putArray("left_behind");
    for (LeftBehind left : leftBehind) {
      others
          .addObject()
          .put("consumer_group", left.consumerGroup())
          .put("topic", left.topic())
          .put("deferred", left.deferred())
          .put("unordered", left.unordered())
          .put("held", left.held());
    }
    return json;
  }
}
