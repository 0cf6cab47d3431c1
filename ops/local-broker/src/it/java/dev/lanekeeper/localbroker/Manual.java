package dev.lanekeeper.localbroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Extracts the RocketMQ commands that the guides and the runbooks tell operators to run. */
final class Manual {
  private static final Path PROJECT = Path.of("..", "..");

  /** In back quotes, or up to the end of a line or sentence. */
  private static final Pattern COMMAND = Pattern.compile("mqadmin [a-z]+[A-Z][^`;#\\n]*");

  private Manual() {}

  static List<String> adminCommands() throws IOException {
    try (Stream<Path> pages = pages()) {
      return pages.flatMap(page -> adminCommands(text(page))).distinct().toList();
    }
  }

  @SuppressWarnings("StreamResourceLeak") // Closing the result closes its parts.
  private static Stream<Path> pages() throws IOException {
    Stream<Path> runbooks =
        Files.find(
            PROJECT.resolve("ops"),
            Integer.MAX_VALUE,
            (path, _) -> path.toString().endsWith(".md") && !path.toString().contains("target"));
    return Stream.concat(
        Stream.of("README.md", "worker/docs/own-servers.md").map(PROJECT::resolve), runbooks);
  }

  private static String text(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the commands in a page or an error message. */
  static Stream<String> adminCommands(String text) {
    return COMMAND.matcher(text).results().map(MatchResult::group).map(String::strip);
  }
}
