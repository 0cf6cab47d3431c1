package dev.lanekeeper.worker.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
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
 * Thread-safe.
 */
final class QuickStart {
  private static final List<String> SHORT_LIFE =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:+UseTransparentHugePages");

  /** The JVM says on standard output which classes it cannot archive, and when one does not fit. */
  private static final List<String> QUIET = List.of("-Xlog:cds=off", "-Xlog:cds+dynamic=off");

  private static final Set<Path> JARS =
      Set.of(Path.of("worker.jar"), Path.of("producer-tool.jar"), Path.of("local-broker.jar"));
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final AtomicBoolean BEGUN = new AtomicBoolean();

  private QuickStart() {}

  /** A line for a shell, in which {@code java} is from then on one with {@link #options}. */
  static String inShell(Path jar) {
    return "java() { command java %s \"$@\"; }\n"
        .formatted(String.join(" ", options(List.of(jar.toString()))));
  }

  /** The options of a JVM with these arguments. */
  static List<String> options(List<String> arguments) {
    List<String> options = new ArrayList<>(SHORT_LIFE);
    arguments.stream()
        .map(argument -> Path.of(argument.split(File.pathSeparator, 2)[0]))
        .filter(path -> JARS.contains(path.getFileName()))
        .findFirst()
        .ifPresent(jar -> options.addAll(withArchive(jar)));
    return options;
  }

  private static synchronized List<String> withArchive(Path jar) {
    if (!BEGUN.getAndSet(true) && isFirst()) {
      makeArchives();
    }
    if (!Files.exists(archive(jar))) {
      return List.of();
    }
    List<String> options = new ArrayList<>(QUIET);
    options.add("-XX:SharedArchiveFile=" + archive(jar));
    return options;
  }

  /** Several JVMs run tests at once, and one of them is enough. */
  private static boolean isFirst() {
    Path worker = archive(Jars.worker());
    try {
      Files.createFile(worker.resolveSibling(worker.getFileName() + ".begun"));
      return true;
    } catch (FileAlreadyExistsException another) {
      return false;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Of this build of a jar, and of this JDK. */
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
  private static void makeArchives() {
    try {
      Path folder = Files.createTempDirectory("class-archives");
      Path ledger = TestLedger.interleaved(2, 2, 1).write(folder.resolve("ledger.csv"));
      Process broker =
          start(
              folder,
              Jars.localBroker(),
              "--data data --port 0 --namesrv-port 0 --broker-port 0 --topic t:1 --group g"
                  + " --with-parent");
      String ready = requireNonNull(broker.inputReader(UTF_8).readLine());
      String way = " --topic t --endpoints " + ready.replaceAll(".*endpoints=(\\S+).*", "$1");
      end(Jars.producerTool(), start(folder, Jars.producerTool(), "replay " + ledger + way));
      String run = "run --group g --db jdbc:h2:mem:t --migrate --http-port 0 --until-idle 1s";
      end(Jars.worker(), start(folder, Jars.worker(), run + way));
      broker.getOutputStream().close();
      end(Jars.localBroker(), broker);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static Process start(Path folder, Path jar, String arguments) throws IOException {
    List<String> all = new ArrayList<>();
    all.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    all.addAll(SHORT_LIFE);
    all.addAll(QUIET);
    all.addAll(List.of("-XX:ArchiveClassesAtExit=" + part(jar), "-jar", jar.toString()));
    all.addAll(List.of(arguments.split(" ", -1)));
    Process process =
        new ProcessBuilder(all)
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    return process;
  }

  private static void end(Path jar, Process process) throws IOException, InterruptedException {
    if (process.waitFor(LONG.toMillis(), TimeUnit.MILLISECONDS) && Files.exists(part(jar))) {
      Files.move(part(jar), archive(jar), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static Path part(Path jar) {
    return Path.of(archive(jar) + ".part");
  }
}
