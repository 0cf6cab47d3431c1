package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.program.output.Table;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Shows what {@code --error-like} has selected, because one text can match several errors. */
final class SelectedCauses {
  /** The rule of the selection, for the help of the option. */
  static final String RULE =
      "A text from 'groups list --by-error' selects the groups with exactly this error. If a topic has none, it selects all whose error contains the text.";

  private record Cause(String reason, String error) {}

  private SelectedCauses() {}

  /**
   * Prints each cause with its number of groups, the most frequent first.
   *
   * @param selected groups whose errors are patterns
   * @param err standard error, because scripts read the result from standard output
   */
  static void print(List<BlockedGroup> selected, PrintWriter err) {
    if (selected.isEmpty()) {
      return;
    }
    Map<Cause, Integer> groups = new LinkedHashMap<>();
    for (BlockedGroup group : selected) {
      groups.merge(new Cause(group.reason().orElse(""), group.error().orElse("")), 1, Integer::sum);
    }
    Table table = new Table("groups", "reason", "error");
    groups.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .forEach(
            cause -> table.row(cause.getValue(), cause.getKey().reason(), cause.getKey().error()));
    err.println("selected by --error-like:");
    table.print(err, OutputFormat.TABLE);
    err.flush();
  }
}
