package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import io.javalin.http.Context;
import java.util.Map;
import java.util.Optional;

/**
 * Shows the groups that are selected for a redrive and, once it has started, its progress.
 * Thread-safe.
 */
record RedrivePage(Pages pages, RedrivePlans plans) {
  private static final int MAX_FAILURES = 1000;

  static String url(RedrivePlan plan) {
    return "redrive?id=" + plan.id();
  }

  void show(Context request) {
    PageLayout layout = pages.layout(request, "Redrive", PageLayout.Section.GROUPS);
    String id =
        Optional.ofNullable(request.queryParam("id"))
            .or(() -> layout.redrive().map(open -> open.request().id()))
            .or(plans::lastStarted)
            .orElse("");
    Optional<RedrivePlan> plan = plans.find(id);
    Optional<RequestProgress> progress = pages.requests().find(id);
    if (progress.isPresent()) {
      RedriveView view =
          new RedriveView(progress.get(), pages.requests().failures(id, MAX_FAILURES));
      pages.show(request, "redrive-progress", layout, Map.of("redrive", view));
    } else if (plan.isPresent()) {
      pages.show(request, "redrive-plan", layout, Map.of("plan", plan.get()));
    } else {
      pages.show(request, "redrive-unknown", layout, Map.of());
    }
  }
}
