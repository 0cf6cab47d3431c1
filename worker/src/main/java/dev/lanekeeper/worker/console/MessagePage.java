package dev.lanekeeper.worker.console;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.worker.operate.MessageSearch;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/** Renders all stored messages that have a given dedup key. Thread-safe. */
final class MessagePage {
  private final Pages pages;
  private final MessageSearch search;

  MessagePage(Pages pages, Jdbi jdbi) {
    this.pages = pages;
    this.search = new MessageSearch(jdbi);
  }

  void show(Context request) {
    DedupKey key =
        new DedupKey(GroupPage.parameter(request, "source"), GroupPage.parameter(request, "id"));
    List<MessageView> copies = MessageView.read(search, search.copies(pages.consumerGroup(), key));
    if (copies.isEmpty()) {
      throw new NotFoundResponse(
          "The message "
              + Text.id(key)
              + " is not stored. It is still being processed, or retention has deleted it.");
    }
    pages.show(
        request,
        "message",
        pages.layout(request, Text.id(key), PageLayout.Section.GROUPS),
        Map.of("copies", copies));
  }
}
