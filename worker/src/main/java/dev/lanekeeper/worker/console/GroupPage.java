package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.engine.internal.operate.NextStep;
import dev.lanekeeper.engine.internal.operate.NextStep.Kind;
import dev.lanekeeper.worker.operate.Advice;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.Explanation;
import dev.lanekeeper.worker.operate.GroupReport;
import dev.lanekeeper.worker.operate.HistoryReport;
import dev.lanekeeper.worker.operate.KnownGroups;
import dev.lanekeeper.worker.store.ReportQueries;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Renders a message group with its messages, its history and advice for the operator. Thread-safe.
 */
final class GroupPage {
  private static final int MAX_EVENTS = 100;

  private final Pages pages;
  private final GroupReport report;
  private final HistoryReport history;
  private final KnownGroups known;
  private final CommandHints commands;
  private final boolean hidesBodies;

  GroupPage(Pages pages, Jdbi jdbi, CommandHints commands, boolean hidesBodies) {
    this.pages = pages;
    this.report = new GroupReport(jdbi);
    this.history = new HistoryReport(jdbi);
    this.known = new KnownGroups(jdbi);
    this.commands = commands;
    this.hidesBodies = hidesBodies;
  }

  void show(Context request) {
    GroupKey key = key(request, pages.consumerGroup());
    GroupReport.Detail detail =
        report.show(key).orElseThrow(() -> new NotFoundResponse(known.unknown(key).getMessage()));
    Map<String, Object> values = new HashMap<>();
    values.put("detail", detail);
    Advice advice = Explanation.advice(detail);
    values.put("advice", advice);
    values.put("others", otherActions(detail, advice));
    values.put("commands", commands);
    values.put("head", detail.firstMessage());
    values.put(
        "body",
        hidesBodies
            ? Optional.empty()
            : detail.firstMessage().map(head -> PayloadText.of(head.raw().body())));
    values.put("history", history.of(key, MAX_EVENTS));
    pages.show(
        request, "group", pages.layout(request, key.name(), PageLayout.Section.GROUPS), values);
  }

  /** Returns the actions that apply to the group, except those that the advice suggests. */
  private static List<NextStep> otherActions(GroupReport.Detail detail, Advice advice) {
    ReportQueries.Group group = detail.group();
    List<NextStep> actions = new ArrayList<>();
    if (group.state() == GroupState.PARKED
        && group.reason().equals(Optional.of(Reason.ATTEMPTS.label()))) {
      actions.add(detail.onHead(Kind.REPLACE_HEAD));
      actions.add(detail.onHead(Kind.SKIP_HEAD));
    }
    if (GroupAction.PAUSE.isPossibleIn(group.state())) {
      actions.add(NextStep.of(Kind.PAUSE, group.key()));
    }
    return actions.stream().filter(action -> !advice.suggests(action.kind())).toList();
  }

  static GroupKey key(Context request, String consumerGroup) {
    return new GroupKey(consumerGroup, parameter(request, "topic"), parameter(request, "name"));
  }

  static String parameter(Context request, String name) {
    return Optional.ofNullable(request.queryParam(name))
        .orElseThrow(() -> new NotFoundResponse("the address has no " + name));
  }
}
