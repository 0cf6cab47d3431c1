package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.telemetry.LogEvent;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real child JVM, with its output in files. Closing it kills it. */
public final class JavaProcess implements RunningProgram {
  /** The option that a worker needs for {@link #count}. */
  public static final String JSON_LOG = "--log-format=json";

  private final Process process;
  private final List<String> arguments;
  private final Path stdout;
  private final Path stderr;

  private JavaProcess(Process process, List<String> arguments, Path stdout, Path stderr) {
    this.arguments = List.copyOf(arguments);
    this.process = process;
    this.stdout = stdout;
    this.stderr = stderr;
  }

  /** Starts {@code java} with these arguments, in a folder. */
  public static JavaProcess start(
      Path folder, Map<String, String> environment, List<String> arguments) {
    try {
      Path stdout = Files.createTempFile(folder, "stdout", ".txt");
      Path stderr = Files.createTempFile(folder, "stderr", ".txt");
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(QuickStart.options(arguments));

      command.addAll(arguments);
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectOutput(stdout.toFile())
              .redirectError(stderr.toFile());
      // Ignore the machine's own trace exporter settings.
      builder.environment().keySet().removeIf(name -> name.startsWith("OTEL_"));
      builder.environment().putAll(environment);
      StartedProcesses.add(firstJar(arguments));
      return new JavaProcess(Reaper.add(builder.start()), arguments, stdout, stderr);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static String firstJar(List<String> arguments) {
    return arguments.stream()
        .flatMap(argument -> Stream.of(argument.split(File.pathSeparator)).limit(2))
        .filter(path -> path.endsWith(".jar"))
        .map(path -> Path.of(path).getFileName().toString())
        .findFirst()
        .orElse("test class");
  }

  @Override
  public ProgramResult await(Duration limit) throws InterruptedException {
    if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
      kill();
      throw new AssertionError("not ended after " + limit + ":\n" + stdout() + stderr());
    }
    return new ProgramResult(process.exitValue(), stdout(), stderr());
  }

  /** Counts the lines of a worker that was started with {@code --log-format=json}. */
  @Override
  public long count(LogEvent event) {
    assertThat(arguments).as("only JSON lines name their event").contains(JSON_LOG);
    String field = "\"event\":\"" + event.label() + "\"";
    return stderr().lines().filter(line -> line.contains(field)).count();
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  /** Sends SIGTERM. */
  @Override
  public void terminate() {
    process.destroy();
  }

  /** Sends SIGSTOP, which suspends all threads until {@link #resume}. */
  public void suspend() throws InterruptedException {
    signal("STOP");
  }

  /** Sends SIGCONT. */
  public void resume() throws InterruptedException {
    signal("CONT");
  }

  private void signal(String name) throws InterruptedException {
    try {
      new ProcessBuilder("kill", "-" + name, Long.toString(pid())).start().waitFor();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Sends SIGKILL and waits for the process to exit. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  public long pid() {
    return process.pid();
  }

  @Override
  public String stdout() {
    return read(stdout);
  }

  @Override
  public String stderr() {
    return read(stderr);
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
