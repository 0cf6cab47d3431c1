package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.ActionLog;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/** Renders the log of operator actions. Thread-safe. */
final class LogPage {
  private static final int MAX_ROWS = 100;

  private final Pages pages;
  private final ActionLog actions;

  LogPage(Pages pages, Jdbi jdbi) {
    this.pages = pages;
    this.actions = new ActionLog(jdbi);
  }

  void show(Context request) {
    List<ActionLog.Row> found = actions.read(pages.consumerGroup(), before(request), MAX_ROWS + 1);
    List<ActionLog.Row> shown = found.stream().limit(MAX_ROWS).toList();
    pages.show(
        request,
        "log",
        pages.layout(request, "Log of actions", PageLayout.Section.ACTIONS),
        Map.of(
            "actions",
            shown,
            "older",
            found.size() > MAX_ROWS ? "log?before=" + shown.get(MAX_ROWS - 1).number() : ""));
  }

  private static long before(Context request) {
    String before = request.queryParam("before");
    if (before == null) {
      return Long.MAX_VALUE;
    }
    if (!before.matches("[0-9]{1,18}")) {
      throw new BadRequestResponse("\"before\" is not a number");
    }
    return Long.parseLong(before);
  }
}
