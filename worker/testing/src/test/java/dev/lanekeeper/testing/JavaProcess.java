package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A real child JVM, with its output in files. Closing it kills it. */
public final class JavaProcess implements AutoCloseable {
  /** The log settings of this JVM, which also apply to children with the same class path. */
  private static final @Nullable String LOG_SETTINGS =
      System.getProperty("logback.configurationFile");

  private final Process process;
  private final Path stdout;
  private final Path stderr;

  private JavaProcess(Process process, Path stdout, Path stderr) {
    this.process = process;
    this.stdout = stdout;
    this.stderr = stderr;
  }

  /** The exit code and output of a terminated process. */
  public record Result(int exitCode, String stdout, String stderr) {}

  /** Starts {@code java} with these arguments, in a folder. */
  public static JavaProcess start(
      Path folder, Map<String, String> environment, List<String> arguments) {
    try {
      Path stdout = Files.createTempFile(folder, "stdout", ".txt");
      Path stderr = Files.createTempFile(folder, "stderr", ".txt");
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(QuickStart.options(arguments));
      if (arguments.contains(System.getProperty("java.class.path")) && LOG_SETTINGS != null) {
        command.add("-Dlogback.configurationFile=" + LOG_SETTINGS);
      }
      command.addAll(arguments);
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectOutput(stdout.toFile())
              .redirectError(stderr.toFile());
      // Ignore the machine's own trace exporter settings.
      builder.environment().keySet().removeIf(name -> name.startsWith("OTEL_"));
      builder.environment().putAll(environment);
      return new JavaProcess(builder.start(), stdout, stderr);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Waits for the process to exit, and fails if it exceeds the limit. */
  public Result await(Duration limit) throws InterruptedException {
    if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
      kill();
      throw new AssertionError("not ended after " + limit + ":\n" + stdout() + stderr());
    }
    return new Result(process.exitValue(), stdout(), stderr());
  }

  /**
   * Waits until standard error has all of these texts. A line can come later than the event that it
   * reports, and the lines of different threads come in any order.
   */
  public void awaitLog(Duration limit, String... texts) {
    Awaitility.await().atMost(limit).untilAsserted(() -> assertThat(stderr()).contains(texts));
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Sends SIGTERM. */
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

  public String stdout() {
    return read(stdout);
  }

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
