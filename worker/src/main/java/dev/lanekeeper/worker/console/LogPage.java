package dev.lanekeeper.worker.console;

import dev.lanekeeper.worker.store.ReportQueries;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/** Renders the log of operator actions. Thread-safe. */
final class LogPage {
  private static final int MAX_ROWS = 100;

  private final Pages pages;
  private final ReportQueries queries;

  LogPage(Pages pages, Jdbi jdbi) {
    this.pages = pages;
    this.queries = new ReportQueries(jdbi, pages.consumerGroup());
  }

  void show(Context request) {
    List<ReportQueries.LoggedAction> found = queries.actions(before(request), MAX_ROWS + 1);
    List<ReportQueries.LoggedAction> shown = found.stream().limit(MAX_ROWS).toList();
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
