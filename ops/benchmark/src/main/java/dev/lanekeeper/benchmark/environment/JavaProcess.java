package dev.lanekeeper.benchmark.environment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A child JVM that uses the same JDK as this one. {@link #close} kills it. Thread-safe. */
public record JavaProcess(Process process, Path log) implements AutoCloseable {
  private static final Path JDK_BIN = Path.of(System.getProperty("java.home"), "bin");

  private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  /** Enough for the stack trace of a program, and for the log of a child that it quotes. */
  private static final int LOG_LINES = 100;

  /** The system properties that turn off the logs of RocketMQ's two clients. */
  public static final Map<String, String> QUIET_CLIENTS =
      Map.of(
          "rocketmq.logback.configurationFile", "dev/lanekeeper/program/broker/client-log-off.xml",
          "rmq.logback.configurationFile",
              "dev/lanekeeper/program/broker/classic-client-log-off.xml");

  /** Returns the options of a consumer's JVM. */
  public static List<String> consumerOptions(String heap) {
    List<String> options = new ArrayList<>(List.of("-Xmx" + heap));
    QUIET_CLIENTS.forEach((name, value) -> options.add("-D" + name + "=" + value));
    return options;
  }

  /**
   * Starts a JVM without passing on the environment variables of Lanekeeper and OpenTelemetry.
   *
   * @param log the file for standard error
   * @param output where standard output goes
   * @param arguments the arguments of {@code java}
   */
  public static JavaProcess start(
      Path log, Redirect output, CompilerPriority priority, List<String> arguments)
      throws IOException {
    return start(log, output, priority, arguments, Map.of());
  }

  /** Starts a JVM with additional environment variables. */
  public static JavaProcess start(
      Path log,
      Redirect output,
      CompilerPriority priority,
      List<String> arguments,
      Map<String, String> variables)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(JDK_BIN.resolve("java").toString()));
    command.add("-XX:-UseDynamicNumberOfCompilerThreads"); // Their times would end with them.
    command.addAll(priority.options());
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectError(Redirect.appendTo(log.toFile()))
            .redirectOutput(output);
    builder.environment().keySet().removeIf(name -> name.matches("(LANEKEEPER|OTEL)_.*"));
    builder.environment().putAll(variables);
    Process process = builder.start();
    // Kill the child JVM on exit. If it is suspended, it cannot notice that the benchmark has
    // ended, and would never exit by itself.
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    return new JavaProcess(process, log);
  }

  /**
   * Runs an executable jar to completion.
   *
   * @return what it printed to standard output
   * @throws IllegalStateException if it fails; the message contains the last log lines
   */
  public static String run(Path jar, Path log, String... arguments)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("-jar", jar.toString()));
    all.addAll(List.of(arguments));
    try (JavaProcess program = start(log, Redirect.PIPE, CompilerPriority.NORMAL, all)) {
      String output = new String(program.process.getInputStream().readAllBytes(), UTF_8);
      if (program.process.waitFor() != 0) {
        throw new IllegalStateException(jar.getFileName() + " failed: " + program.logTail());
      }
      return output;
    }
  }

  /** Throws an exception with the last log lines if the process has exited. */
  public void requireAlive() {
    if (!process.isAlive()) {
      throw new IllegalStateException("a process ended: " + logTail());
    }
  }

  /** Polls a condition, and throws if the process ends first. */
  public void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      requireAlive();
      TimeUnit.MILLISECONDS.sleep(200);
    }
  }

  /**
   * Waits for the end of the process, and throws if it has failed.
   *
   * @return its processor time in seconds, shortly before the end; 0 if it had already ended
   */
  public double awaitSuccess() throws InterruptedException {
    Duration cpu = Duration.ZERO;
    while (!process.waitFor(200, TimeUnit.MILLISECONDS)) {
      cpu = process.info().totalCpuDuration().orElse(cpu);
    }
    if (process.exitValue() != 0) {
      throw new IllegalStateException("a process failed: " + logTail());
    }
    return cpu.toNanos() / 1e9;
  }

  public String logTail() {
    try {
      List<String> lines = new String(Files.readAllBytes(log), UTF_8).lines().toList();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    } catch (IOException unreadable) {
      return "(no log: " + unreadable.getMessage() + ")";
    }
  }

  /** Freezes the process. Its connections stay open. */
  public void suspend() throws IOException, InterruptedException {
    run("sh", "-c", "kill -STOP " + pid());
  }

  /** Writes one ASCII character to the standard input of the process. */
  public void send(char command) throws IOException {
    process.getOutputStream().write(command);
    process.getOutputStream().flush();
  }

  public double cpuSeconds() {
    return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
  }

  /** Returns the processor time of the JIT compilers' threads. */
  public double compilerCpuSeconds() throws IOException {
    return MachineUsage.compilerCpuSeconds(process.toHandle());
  }

  /**
   * Runs a full garbage collection and returns the size of the remaining objects in MiB. The heap's
   * usage would include what a busy process has allocated since.
   */
  public double liveHeapMib() throws IOException, InterruptedException {
    String histogram = run(JDK_BIN.resolve("jcmd").toString(), pid(), "GC.class_histogram");
    Matcher total = HISTOGRAM_TOTAL.matcher(histogram);
    if (!total.find()) {
      throw new IllegalStateException("no total in " + histogram);
    }
    return Long.parseLong(total.group(1)) / (1024.0 * 1024);
  }

  public long threads() throws IOException {
    return countEntries("task");
  }

  public long openFiles() throws IOException {
    return countEntries("fd");
  }

  /** Counts the open sockets, which include the connections to broker and database. */
  public long sockets() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc", pid(), "fd"))) {
      return files.filter(JavaProcess::isSocket).count();
    }
  }

  private static boolean isSocket(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
    } catch (IOException closed) {
      return false;
    }
  }

  private long countEntries(String folder) throws IOException {
    try (Stream<Path> entries = Files.list(Path.of("/proc", pid(), folder))) {
      return entries.count();
    }
  }

  private String pid() {
    return Long.toString(process.pid());
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
    if (tool.waitFor() != 0) {
      throw new IllegalStateException(String.join(" ", command) + " failed: " + output);
    }
    return output;
  }

  @Override
  public void close() {
    try {
      process.destroyForcibly().waitFor();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
