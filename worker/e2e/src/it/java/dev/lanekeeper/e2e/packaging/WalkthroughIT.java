package dev.lanekeeper.e2e.packaging;

import static dev.lanekeeper.e2e.packaging.Walkthrough.steps;

import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the README and the next two pages on one local broker, as a reader would. */
class WalkthroughIT {
  private static final String GETTING_STARTED = "worker/docs/getting-started.md";

  @AutoClose private final Walkthrough reader;
  private final Path folder;

  WalkthroughIT(@TempDir Path folder) throws IOException {
    this.reader = new Walkthrough(folder);
    this.folder = folder;
  }

  @Test
  void pagesPrintWhatTheyShow() throws Exception {
    followReadme();
    followGettingStarted();
    reader.follow(steps("worker/docs/concepts.md", 6));
  }

  private void followReadme() throws Exception {
    List<MatchResult> steps = steps("README.md", 6);
    reader.follow(steps.subList(0, 4));
    Terminal pushWorker = reader.lastTerminal();
    reader.follow(steps.subList(4, 5));
    pushWorker.close();
    reader.follow(steps.subList(5, 6));
  }

  private void followGettingStarted() throws Exception {
    String settings = new ManualPage(GETTING_STARTED).examples("properties").get(0);
    Files.writeString(folder.resolve("worker.properties"), settings);
    reader.follow(steps(GETTING_STARTED, 1));
    reader.lastTerminal().close();
  }
}
