package dev.lanekeeper.producer.check;

import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * An entry of an input folder that appears to contain data, but that the producer tool does not
 * read. Immutable.
 *
 * @param reason why the entry is not read, and what the user can do about that
 */
public record UnreadFile(Path file, String reason) {

  /** Adds the field {@code unread_files} to a JSON summary, unless the list is empty. */
  public static void addTo(ObjectNode summary, List<UnreadFile> files) {
    for (UnreadFile unread : files) {
      summary
          .withArrayProperty("unread_files")
          .addObject()
          .put("file", unread.file.toString())
          .put("reason", unread.reason);
    }
  }

  @Override
  public String toString() {
    return file + ": not read: " + reason;
  }
}
