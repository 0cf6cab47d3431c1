package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An external program. If it is not installed, {@link TestOptions#require} decides about the test.
 */
public final class Tool {
  /** Enough for a Maven build that shares two cores with other tests. */
  private static final int TIMEOUT_MINUTES = 15;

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

  /** Returns a free local port, for a program that cannot choose one itself. */
  static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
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
