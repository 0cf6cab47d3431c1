package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.store.BlockedSearch;
import dev.lanekeeper.engine.internal.store.WaitingPeriods;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/** Renders the search page for message groups. All filters are part of the URL. Thread-safe. */
final class GroupsPage {
  private static final int DEFAULT_ROWS = 50;
  private static final int MAX_ROWS = 1000;

  /** The number of groups that a search by error text scans for one page. */
  private static final int GROUPS_PER_PERIOD = 1000;

  private final Pages pages;
  private final Jdbi jdbi;
  private final BlockedGroups blocked;
  private final Supplier<List<BlockedGroups.Cause>> causes;
  private final WaitingPeriods periods = new WaitingPeriods();

  GroupsPage(Pages pages, Jdbi jdbi, Supplier<List<BlockedGroups.Cause>> causes) {
    this.blocked = pages.blocked();
    this.causes = causes;
    this.pages = pages;
    this.jdbi = jdbi;
  }

  void show(Context request) {
    GroupQuery query = GroupQuery.of(request::queryParam);
    PageLayout layout = pages.layout(request, "Groups", PageLayout.Section.GROUPS);
    Map<String, Object> values;
    try {
      values = search(query);
    } catch (BadRequestResponse invalid) {
      request.status(invalid.getStatus());
      values = Map.of("query", query, "problem", String.valueOf(invalid.getMessage()));
    }
    pages.show(request, "groups", layout, values);
  }

  private Map<String, Object> search(GroupQuery query) {
    BlockedSearch.Filter filter = query.filter();
    int limit = query.showsMore() ? MAX_ROWS : DEFAULT_ROWS;
    Optional<WaitingPeriods.Period> period =
        query.isSearchedByPeriod()
            ? Optional.of(
                jdbi.withHandle(handle ->
                    periods.next(
                        handle, pages.consumerGroup(), query.startTime(), GROUPS_PER_PERIOD)))
            : Optional.empty();
    BlockedGroups.Matches found =
        blocked.find(
            pages.consumerGroup(), period.map(filter::in).orElse(filter), limit + 1, causes);
    return Map.of(
        "query",
        query,
        "groups",
        found.groups().stream().limit(limit).toList(),
        "isCut",
        found.groups().size() > limit,
        "omitsLongerErrors",
        found.omitsLongerErrors(),
        "searched",
        period.flatMap(WaitingPeriods.Period::until));
  }
}
