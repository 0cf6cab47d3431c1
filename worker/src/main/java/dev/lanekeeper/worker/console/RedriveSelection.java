package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.BulkSelection;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.UnselectedGroups;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.engine.internal.operate.request.Requests;
import io.javalin.http.BadRequestResponse;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Creates redrive plans from the selections in forms. A plan is the list of parked groups that an
 * operator has selected for a redrive. Thread-safe.
 */
record RedriveSelection(
    Jdbi jdbi, String consumerGroup, BlockedGroups blocked, RedrivePlans plans, Requests requests) {

  /**
   * Stores the selected groups as a plan, so that exactly these are redriven.
   *
   * @return the URL of the plan
   * @throws NotPossibleException if none of the groups is parked
   */
  String execute(Form form) {
    BulkSelection selection =
        switch (form.required("of")) {
          case "selected" -> BulkSelection.named(selected(form));
          case "all" -> blocked.withoutRisky(all(form));
          case "cause" -> blocked.withoutRisky(ofCause(form));
          case "rest" -> blocked.withoutRisky(unfinished(form.required("id")));
          default -> throw new BadRequestResponse("the form selects nothing");
        };
    if (selection.isEmpty()) {
      throw new NotPossibleException("None of these groups is parked any more.");
    }
    return RedrivePage.url(
        plans.add(
            selection, UnselectedGroups.read(jdbi, List.of(consumerGroup), selection.groups())));
  }

  private List<BlockedGroup> all(Form form) {
    return blocked.parked(consumerGroup, GroupQuery.of(form::text).filter(), Integer.MAX_VALUE);
  }

  private List<BlockedGroup> unfinished(String requestId) {
    return blocked.parkedAmong(
        consumerGroup, requests.unfinished(requestId).stream().map(RequestItem::group).toList());
  }

  private List<BlockedGroup> selected(Form form) {
    List<String> values = form.texts("group");
    if (values.isEmpty()) {
      throw new NotPossibleException("Select groups first.");
    }
    return values.stream().map(this::key).flatMap(key -> blocked.parked(key).stream()).toList();
  }

  /** Parses a group's key in the form {@code topic/name}. Topics have no slash, but names may. */
  private GroupKey key(String value) {
    int slash = value.indexOf('/');
    if (slash < 0) {
      throw new BadRequestResponse("\"" + value + "\" is no message group");
    }
    return new GroupKey(consumerGroup, value.substring(0, slash), value.substring(slash + 1));
  }

  private List<BlockedGroup> ofCause(Form form) {
    return blocked.parked(
        consumerGroup,
        form.required("topic"),
        Optional.of(form.required("why")).filter(reason -> !reason.isEmpty()),
        Optional.of(form.required("error")).filter(error -> !error.isEmpty()));
  }
}
