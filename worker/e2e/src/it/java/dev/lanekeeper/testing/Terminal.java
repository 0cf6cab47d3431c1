package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A shell that runs pasted lines. Closing it kills the shell and its programs. Thread-safe. */
public final class Terminal implements AutoCloseable {
  private static final long TIMEOUT_MINUTES = 6;

  private final Process shell;
  private final Path output;

  private Terminal(Process shell, Path output) {
    this.shell = shell;
    this.output = output;
  }

  /** Starts to run the lines in a folder, with this JDK as {@code java}. */
  public static Terminal start(Path folder, Map<String, String> environment, String lines)
      throws IOException {
    Path output = Files.createTempFile(folder, "shell", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", QuickStart.inShell(Jars.worker()) + lines)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("OTEL_"));
    builder.environment().putAll(environment);
    builder
        .environment()
        .merge(
            "PATH",
            Path.of(System.getProperty("java.home"), "bin").toString(),
            (path, java) -> java + ":" + path);
    StartedProcesses.add("shell");
    return new Terminal(Reaper.add(builder.start()), output);
  }

  /** Waits for the last line to finish, and returns the exit code. */
  public int awaitExit() throws InterruptedException {
    if (!shell.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
      throw new AssertionError("not ended:\n" + output());
    }
    return shell.exitValue();
  }

  /** Returns standard output and standard error, as printed so far. */
  public String output() {
    try {
      return new String(Files.readAllBytes(output), UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() {
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    shell.destroyForcibly().onExit().join();
  }

  /** Runs lines in a shell in the given folder, and returns the exit code and output. */
  public static Shell paste(Path folder, Map<String, String> environment, String lines)
      throws IOException, InterruptedException {
    try (Terminal terminal = Terminal.start(folder, environment, lines)) {
      return new Shell(terminal.awaitExit(), terminal.output());
    }
  }

  /** The exit code of a shell, and both of its output streams. */
  public record Shell(int exitCode, String output) {}
}
