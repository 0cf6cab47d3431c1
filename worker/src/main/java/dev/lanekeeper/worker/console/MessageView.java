package dev.lanekeeper.worker.console;

import dev.lanekeeper.worker.operate.MessageSearch;
import dev.lanekeeper.worker.store.FoundMessage;
import java.util.List;

/** A message with its content, as the web console shows it. Immutable. */
public record MessageView(FoundMessage message, FoundMessage.Content content) {
  /**
   * Loads the content of the given search results, and omits messages that have since been deleted.
   */
  static List<MessageView> read(MessageSearch search, List<FoundMessage> messages) {
    return messages.stream()
        .flatMap(message ->
            search.content(message).map(content -> new MessageView(message, content)).stream())
        .toList();
  }
}
