package dev.lanekeeper.benchmark.environment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs RocketMQ (ops/local-broker) in a process of its own, since its classes clash with the
 * client's. Not thread-safe.
 */
final class LocalBroker implements AutoCloseable {
  private static final Pattern READY = Pattern.compile("^ready .*endpoints=(\\S+) namesrv=(\\S+)");

  private final JavaProcess process;
  private final PrintWriter commands;
  private final BufferedReader responses;
  private final String endpoints;
  private final String nameServer;

  /**
   * Starts the broker on free ports.
   *
   * @param jar the path of local-broker.jar
   * @param folder the folder for the broker's data and log
   */
  LocalBroker(Path jar, List<String> options, CompilerPriority priority, Path folder)
      throws IOException {
    String data = folder.resolve("broker").toString();
    List<String> arguments =
        new ArrayList<>(
            List.of("-Xmx1g", "-jar", jar.toString(), "--data", data, "--port=0", "--with-parent"));
    arguments.addAll(options);
    this.process =
        JavaProcess.start(folder.resolve("broker.log"), Redirect.PIPE, priority, arguments);
    this.commands = new PrintWriter(process.process().outputWriter(UTF_8), true);
    this.responses = process.process().inputReader(UTF_8);
    String response = responses.readLine();
    Matcher ready = READY.matcher(response == null ? "" : response);
    if (!ready.find()) {
      throw new IllegalStateException("the local broker did not start: " + process.logTail());
    }
    this.endpoints = ready.group(1);
    this.nameServer = ready.group(2);
  }

  String nameServer() {
    return nameServer;
  }

  double cpuSeconds() {
    return process.cpuSeconds();
  }

  double compilerCpuSeconds() throws IOException {
    return process.compilerCpuSeconds();
  }

  String endpoints() {
    return endpoints;
  }

  /** Creates a FIFO topic, and an orderly consumer group of the same name. */
  void createTopic(String name, int queues) throws IOException {
    send("topic " + name + ":" + queues);
    createGroup(name);
  }

  void createGroup(String name) throws IOException {
    send("group " + name + ":orderly");
  }

  long lag(String group, String topic) throws IOException {
    String response = send("lag " + group + " " + topic);
    return Long.parseLong(response.substring(response.lastIndexOf(' ') + 1));
  }

  private String send(String command) throws IOException {
    commands.println(command);
    String response = responses.readLine();
    if (response == null || response.startsWith("error")) {
      throw new IllegalStateException("the local broker answers " + command + " with " + response);
    }
    return response;
  }

  @Override
  public void close() {
    process.close();
  }
}
