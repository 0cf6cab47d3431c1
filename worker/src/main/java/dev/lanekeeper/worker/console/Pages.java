package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import dev.lanekeeper.engine.internal.operate.request.Requests;
import dev.lanekeeper.program.database.Database;
import io.javalin.http.Context;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Jdbi;

/** Renders the pages of one consumer group, and reads the data that they share. Thread-safe. */
final class Pages {
  private final String consumerGroup;
  private final Jdbi jdbi;
  private final Renderer renderer;
  private final Requests requests;
  private final BlockedGroups blocked;
  private final ConsumerPauses pauses = new ConsumerPauses();

  Pages(String consumerGroup, Database database, Renderer renderer, boolean hidesBodies) {
    this.consumerGroup = consumerGroup;
    this.jdbi = database.reading();
    this.renderer = renderer;
    this.requests = new Requests(database, consumerGroup);
    this.blocked =
        new BlockedGroups(
            jdbi, hidesBodies ? ErrorText::withoutResponse : UnaryOperator.identity());
  }

  String consumerGroup() {
    return consumerGroup;
  }

  UserSessions userSessions() {
    return renderer.userSessions();
  }

  Requests requests() {
    return requests;
  }

  BlockedGroups blocked() {
    return blocked;
  }

  /** Returns the oldest unfinished redrive of several groups. */
  Optional<RequestProgress> bulkRedrive() {
    return requests.open().stream()
        .filter(open -> open.request().kind() == Request.Kind.REDRIVE && open.items() > 1)
        .findFirst();
  }

  /** Reads the data for the shared page layout, such as whether the workers are paused. */
  PageLayout layout(Context request, String title, PageLayout.Section section) {
    Optional<RequestProgress> redrive = bulkRedrive();
    return jdbi.withHandle(handle ->
        renderer.layout(
            request,
            title,
            Dialect.of(handle).now(handle),
            Optional.of(
                new PageLayout.Scope(
                    consumerGroup,
                    ConsumerNames.distinguishingTopic(handle, consumerGroup),
                    section,
                    pauses.current(handle, consumerGroup),
                    redrive))));
  }

  /** Renders a template as the response. */
  void show(Context request, String template, PageLayout layout, Map<String, Object> values) {
    renderer.show(request, template, layout, values);
  }

  /**
   * Renders only the banner that shows whether the workers are paused, so that a page can update
   * the banner without reloading its content.
   */
  void showBanner(Context request) {
    show(request, "banner", layout(request, "", PageLayout.Section.OVERVIEW), Map.of());
  }
}
