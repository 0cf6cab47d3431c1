package dev.lanekeeper.e2e.packaging;

import static dev.lanekeeper.e2e.packaging.Walkthrough.steps;

import dev.lanekeeper.testing.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the README and the story of one order, as a reader would. */
class WalkthroughIT {
  @AutoClose private final Walkthrough reader;

  WalkthroughIT(@TempDir Path folder) throws IOException {
    this.reader = new Walkthrough(folder);
  }

  @Test
  void readmePrintsWhatItShows() throws Exception {
    List<MatchResult> steps = steps("README.md", 6);
    reader.follow(steps.subList(0, 4));
    Terminal pushWorker = reader.lastTerminal();
    reader.follow(steps.subList(4, 5));
    pushWorker.close();
    reader.follow(steps.subList(5, 6));
  }

  @Test
  @Tag("long")
  void storyOfOneOrderPrintsWhatItShows() throws Exception {
    reader.follow(steps("README.md", 6).subList(0, 1));
    reader.follow(steps("worker/docs/concepts.md", 9));
  }
}
