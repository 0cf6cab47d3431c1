package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The process of a {@link Reaper}. It reads a test JVM's processes and folders from its standard
 * input, which the operating system closes however that JVM ends. It needs no other class.
 */
final class ReaperProcess {
  static final String PROCESS = "process ";
  static final String FOLDER = "folder ";

  private static final int STOP_TIMEOUT_SECONDS = 10;

  private ReaperProcess() {}

  public static void main(String[] arguments) throws IOException {
    CountDownLatch finished = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> await(finished))); // Outlasts Ctrl+C.
    try {
      reap(new BufferedReader(new InputStreamReader(System.in, UTF_8)));
    } finally {
      finished.countDown();
    }
  }

  private static void await(CountDownLatch finished) {
    try {
      finished.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static void reap(BufferedReader input) throws IOException {
    // A handle knows when its process began, so it never kills a later one with the same id.
    List<ProcessHandle> processes = new ArrayList<>();
    List<File> folders = new ArrayList<>();
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.startsWith(PROCESS)) {
        ProcessHandle.of(Long.parseLong(line.substring(PROCESS.length())))
            .ifPresent(processes::add);
      } else {
        folders.add(new File(line.substring(FOLDER.length())));
      }
    }
    processes.forEach(ReaperProcess::kill);
    for (File folder : folders) {
      for (File file : filesIn(folder)) {
        server(folder, file).ifPresent(ReaperProcess::stop);
      }
      delete(folder);
    }
  }

  /** Returns the server of a pid file, unless its id now belongs to another program. */
  private static Optional<ProcessHandle> server(File folder, File file) {
    if (!file.toString().endsWith(".pid")) {
      return Optional.empty();
    }
    try (Stream<String> lines = Files.lines(file.toPath())) {
      return lines
          .limit(1)
          .filter(line -> line.matches("\\d+"))
          .flatMap(line -> ProcessHandle.of(Long.parseLong(line)).stream())
          .filter(process -> process.info().commandLine().orElse("").contains(folder.getPath()))
          .findAny();
    } catch (IOException stoppedMeanwhile) {
      return Optional.empty();
    }
  }

  /** Tries SIGTERM first, because a killed database leaves its socket and shared memory behind. */
  private static void stop(ProcessHandle server) {
    server.destroy();
    awaitExit(server);
    kill(server);
  }

  private static void kill(ProcessHandle process) {
    if (process.isAlive()) {
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
      awaitExit(process);
    }
  }

  private static void awaitExit(ProcessHandle process) {
    process.onExit().completeOnTimeout(process, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }

  private static void delete(File file) {
    filesIn(file).forEach(ReaperProcess::delete);
    var _ = file.delete(); // JUnit has deleted most folders already.
  }

  private static List<File> filesIn(File folder) {
    File[] files = Files.isSymbolicLink(folder.toPath()) ? null : folder.listFiles();
    return files == null ? List.of() : List.of(files);
  }
}
