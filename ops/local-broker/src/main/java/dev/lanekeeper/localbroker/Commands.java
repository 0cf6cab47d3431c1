package dev.lanekeeper.localbroker;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The commands that the running broker reads from standard input. Each command and each reply is
 * one line.
 */
final class Commands {
  private static final Pattern SPACES = Pattern.compile("\\s+");
  private static final String USAGE =
      "commands are: topic NAME[:QUEUES[:normal]] | group NAME[:orderly|concurrent[:RETRIES]] | queues TOPIC N | lag GROUP TOPIC | announce PORT | stop";
  private final Catalog catalog;

  Commands(Catalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Executes a command and returns a reply of one line. Failures become replies that start with
   * {@code error}.
   */
  String execute(String line) {
    try {
      return execute(List.of(SPACES.split(line.strip())));
    } catch (Exception e) {
      String message = e.getMessage() == null ? e.toString() : e.getMessage();
      return "error " + message.lines().findFirst().orElse("");
    }
  }

  private String execute(List<String> words) throws Exception {
    return switch (words.get(0) + "/" + (words.size() - 1)) {
      case "topic/1" -> "created topic " + catalog.create(TopicSpec.parse(words.get(1)));
      case "group/1" -> "created group " + catalog.create(GroupSpec.parse(words.get(1)));
      case "queues/2" -> {
        TopicSpec topic = catalog.resize(words.get(1), TopicSpec.queues(words.get(2)));
        yield String.format(
            Locale.ROOT, "changed topic %s queues=%d", topic.name(), topic.queues());
      }
      case "lag/2" ->
          String.format(
              Locale.ROOT,
              "lag %s %s %d",
              words.get(1),
              words.get(2),
              catalog.lag(words.get(1), words.get(2)));
      case "announce/1" ->
          String.format(
              Locale.ROOT, "announced port %d", catalog.announce(Ports.parse(words.get(1))));
      default -> throw new IllegalArgumentException(USAGE);
    };
  }
}
