package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.TestOptions.Tier;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * JVM options that shorten the start of the hundreds of child processes in the tests: the quick
 * compiler, the serial collector and a class archive for each jar (JEP 350). The first caller
 * creates the archives while others wait. In the background, running tests would starve that work.
 * The basic tier and single tests start too few processes to repay it. Thread-safe.
 */
final class QuickStart {
  private static final List<String> STARTUP_OPTIONS =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=256m", // Loading classes would otherwise cause full collections.
          "-XX:+UseTransparentHugePages");

  /** Suppresses the JVM's messages on standard output about unarchivable or mismatched classes. */
  private static final List<String> QUIET = List.of("-Xlog:cds=off", "-Xlog:cds+dynamic=off");

  private static final Set<Path> JARS =
      Set.of(Path.of("worker.jar"), Path.of("producer-tool.jar"), Path.of("local-broker.jar"));
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private QuickStart() {}

  /** Returns a shell function that runs {@code java} with {@link #options}. */
  static String inShell(Path jar) {
    return "java() { command java %s \"$@\"; }\n"
        .formatted(String.join(" ", options(List.of(jar.toString()))));
  }

  /** Returns the options of a JVM with these arguments. */
  static List<String> options(List<String> arguments) {
    List<String> options = new ArrayList<>(STARTUP_OPTIONS);
    arguments.stream()
        .map(argument -> Path.of(argument.split(File.pathSeparator, 2)[0]))
        .filter(path -> JARS.contains(path.getFileName()))
        .findFirst()
        .ifPresent(jar -> options.addAll(withArchive(jar)));
    return options;
  }

  private static synchronized List<String> withArchive(Path jar) {
    if ((TestOptions.tier() == Tier.CI || TestOptions.isLong())
        && !STARTED.getAndSet(true)
        && !Files.exists(archive(Jars.worker()))) {
      createArchives();
    }
    if (!Files.exists(archive(jar))) {
      return List.of();
    }
    List<String> options = new ArrayList<>(QUIET);
    options.add("-XX:SharedArchiveFile=" + archive(jar));
    return List.copyOf(options);
  }

  /** Returns the archive path for this build of the jar and this JDK. */
  private static Path archive(Path jar) {
    try {
      return jar.resolveSibling(
          "%s-%s-%x.jsa"
              .formatted(
                  jar.getFileName(),
                  System.getProperty("java.version"),
                  Files.getLastModifiedTime(jar).toMillis()));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Sends a ledger through the programs, so that each loads the classes that it needs. */
  private static void createArchives() {
    try {
      Path folder = Reaper.newFolder("class-archives");
      Path ledger = TestLedger.interleaved(2, 2, 1).write(folder.resolve("ledger.csv"));
      Process broker =
          start(
              folder,
              Jars.localBroker(),
              "--data data --port 0 --namesrv-port 0 --broker-port 0 --topic t:1 --group g"
                  + " --with-parent");
      String ready = requireNonNull(broker.inputReader(UTF_8).readLine());
      String brokerOptions =
          " --topic t --endpoints " + ready.replaceAll(".*endpoints=(\\S+).*", "$1");
      awaitArchive(
          Jars.producerTool(),
          start(folder, Jars.producerTool(), "replay " + ledger + brokerOptions));
      String run =
          "run --handler ledger --group g --http-port 0 --until-idle 1s --db "
              + TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder)
              + " --name-server "
              + ready.replaceAll(".*namesrv=(\\S+).*", "$1");
      awaitArchive(Jars.worker(), start(folder, Jars.worker(), run + brokerOptions));
      broker.getOutputStream().close();
      awaitArchive(Jars.localBroker(), broker);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static Process start(Path folder, Path jar, String arguments) throws IOException {
    List<String> all = new ArrayList<>();
    all.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    all.addAll(STARTUP_OPTIONS);
    all.addAll(QUIET);
    all.addAll(List.of("-XX:ArchiveClassesAtExit=" + partialArchive(jar), "-jar", jar.toString()));
    all.addAll(List.of(arguments.split(" ", -1)));
    Process process =
        new ProcessBuilder(all)
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    StartedProcesses.add(jar.getFileName().toString());
    return Reaper.add(process);
  }

  private static void awaitArchive(Path jar, Process process)
      throws IOException, InterruptedException {
    if (process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        && Files.exists(partialArchive(jar))) {
      Files.move(partialArchive(jar), archive(jar), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static Path partialArchive(Path jar) {
    return Path.of(archive(jar) + ".part");
  }
}
