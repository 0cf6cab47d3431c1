package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.store.BlockedSearch;
import dev.lanekeeper.worker.operate.MessageSearch;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Renders the messages and groups that match a text, in all visible consumer groups. Thread-safe.
 */
final class SearchPage {
  private static final int MAX_MESSAGES = 50;
  private static final int MAX_GROUPS = 20;

  private final Renderer renderer;
  private final MessageSearch search;
  private final BlockedGroups groups;

  SearchPage(Renderer renderer, Jdbi jdbi) {
    this.renderer = renderer;
    this.search = new MessageSearch(jdbi);
    this.groups = new BlockedGroups(jdbi);
  }

  void show(Context request, PageLayout layout, List<String> consumerGroups) {
    Optional<String> text = parameter(request, "q");
    Optional<String> since = parameter(request, "since");
    Optional<String> until = parameter(request, "until");
    Optional<MessageSearch.Criteria> criteria = Optional.empty();
    String problem = "";
    try {
      criteria =
          text.map(id ->
              new MessageSearch.Criteria(
                  id, since.map(GroupQuery::duration), until.map(SearchPage::time), MAX_MESSAGES));
    } catch (BadRequestResponse invalid) {
      request.status(invalid.getStatus());
      problem = String.valueOf(invalid.getMessage());
    }
    MessageSearch.Result result =
        criteria
            .map(valid -> search.find(consumerGroups, valid))
            .orElseGet(
                () -> new MessageSearch.Result(List.of(), List.of(), false, Optional.empty()));
    List<BlockedGroup> named =
        text.map(prefix -> groupsStartingWith(prefix, consumerGroups)).orElse(List.of());
    renderer.show(
        request,
        "find",
        layout,
        Map.of(
            "text",
            text.orElse(""),
            "since",
            since.orElse(""),
            "until",
            until.orElse(""),
            "problem",
            problem,
            "result",
            result,
            "expanded",
            result.messages().size() == 1 ? MessageView.read(search, result.messages()) : List.of(),
            "groups",
            named.stream().limit(MAX_GROUPS).toList(),
            "hasMoreGroups",
            named.size() > MAX_GROUPS));
  }

  private List<BlockedGroup> groupsStartingWith(String prefix, List<String> consumerGroups) {
    BlockedSearch.Filter filter = GroupQuery.of(Map.of("name", prefix)::get).filter();
    return consumerGroups.stream()
        .flatMap(name -> groups.find(name, filter, MAX_GROUPS + 1, List::of).groups().stream())
        .sorted(Comparator.comparing(group -> group.key().name()))
        .toList();
  }

  private static Optional<String> parameter(Context request, String name) {
    return Optional.ofNullable(request.queryParam(name))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  private static Instant time(String text) {
    try {
      return LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
    } catch (DateTimeParseException invalid) {
      throw new BadRequestResponse("\"" + text + "\" is not a time; write 2026-05-02T14:30");
    }
  }
}
