package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An external program. If it is not installed, {@link TestOptions#require} decides about the test.
 */
public final class Tool {
  /** Enough for a Maven build that shares two cores with other tests. */
  private static final int TIMEOUT_MINUTES = 15;

  private static final Set<Integer> TRIED_PORTS = ConcurrentHashMap.newKeySet();

  private final Path program;

  private Tool(Path program) {
    this.program = program;
  }

  /**
   * Finds a program on the PATH.
   *
   * @param packageName the package that provides it, named in the message of a skipped test
   */
  public static Tool onThePath(String name, String packageName) {
    List<Tool> found = allOnThePath(name);
    TestOptions.require(!found.isEmpty(), name + " on the path (package " + packageName + ")");
    return found.get(0);
  }

  /** Returns the programs of a name in the order of the PATH. */
  static List<Tool> allOnThePath(String name) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .map(Tool::new)
        .toList();
  }

  /** Returns a program that the build has unpacked. */
  public static Tool at(Path program) {
    return new Tool(program);
  }

  /**
   * Returns a free local port, for a program that cannot choose one itself. The port stays unused
   * until that program starts, so it is below those of outgoing connections and of local brokers,
   * and no other call returns it.
   */
  static int freePort() {
    return ThreadLocalRandom.current()
        .ints(1_000, 10_000, 20_000)
        .filter(port -> TRIED_PORTS.add(port) && isFree(port))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try {
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }

  /** Starts the program in the background and discards its output. */
  public Process start(Path folder, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(arguments));
    return Reaper.add(
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start());
  }

  /** Runs the program, asserts success, and returns its output. */
  public String run(Path folder, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(arguments));
    Path output = Files.createTempFile("lanekeeper-tool", ".txt");
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      boolean hasEnded = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      if (!hasEnded) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
      String written = new String(Files.readAllBytes(output), UTF_8);
      assertThat(hasEnded).withFailMessage("%s timed out:%n%s", command, written).isTrue();
      assertThat(process.exitValue()).as(command + "\n" + written).isZero();
      return written;
    } finally {
      Files.delete(output);
    }
  }
}
