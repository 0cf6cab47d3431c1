package dev.lanekeeper.worker.console;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.lanekeeper.testing.TestOptions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The locally installed Chromium, restricted to loopback. All tests in a JVM share it, because
 * starting it takes longer than most tests. Only the thread that started it may use it.
 */
final class TestBrowser {
  static {
    // The default of five seconds is too short for a redrive on a busy machine.
    PlaywrightAssertions.setDefaultAssertionTimeout(30_000);
  }

  private static final List<String> FLAGS =
      List.of(
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1 , EXCLUDE localhost");

  private static Optional<Browser> running = Optional.empty();

  private TestBrowser() {}

  /** Returns the browser, starting it on first use. Skips the test if none is installed. */
  static synchronized Browser get() {
    if (running.isEmpty()) {
      Optional<Path> program = program();
      TestOptions.require(program.isPresent(), "chromium on the path");
      running = Optional.of(start(program.orElseThrow()));
    }
    return running.orElseThrow();
  }

  private static Browser start(Path program) {
    Playwright playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    Runtime.getRuntime().addShutdownHook(new Thread(playwright::close));
    return playwright
        .chromium()
        .launch(new BrowserType.LaunchOptions().setExecutablePath(program).setArgs(FLAGS));
  }

  private static Optional<Path> program() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .flatMap(folder ->
            Stream.of("chromium", "chromium-browser", "google-chrome")
                .map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
