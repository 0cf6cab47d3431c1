package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** No command, option, metric or log event of the last release disappears by accident. */
public abstract class ReleasedCommandsContract {
  private static final Pattern FIRST_COLUMN = Pattern.compile("(?m)^\\| `([^`]+)`");

  private final List<String> removed;

  /**
   * @param removed the names that were removed on purpose; each needs an upgrade step
   */
  protected ReleasedCommandsContract(String... removed) {
    this.removed = List.of(removed);
  }

  /** The build checks that today's page is current, so it stands for the program. */
  @Test
  protected void onlyTheListedNamesAreRemoved() throws IOException {
    Set<String> missing = names("src/test/resources/released/1.2.0/reference.txt");
    missing.removeAll(names("reference.md"));

    assertThat(missing).containsExactlyInAnyOrderElementsOf(removed);
  }

  /** Returns the names in the first column of a page's tables. */
  private static Set<String> names(String page) throws IOException {
    return FIRST_COLUMN
        .matcher(Files.readString(Path.of(page)))
        .results()
        .map(name -> name.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
