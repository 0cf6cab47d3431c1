package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Runs ops/local-broker as a child process, controlled through its standard input. It can be killed
 * and restarted with the same ports and data.
 */
public final class LocalTestBroker implements TestBroker {

  /** The time after which the proxy has read a changed route or consumer group again. */
  public static final Duration SETTINGS_CACHE_TIME = Duration.ofSeconds(2);

  /**
   * The option for tests with classic listeners. Their heartbeats are 30 s apart, so the shorter
   * timeout of the other tests would keep removing them from their group.
   */
  public static final String STOCK_CLIENT_TIMEOUT = "--dead-client-timeout=120s";

  private static final int UPDATE_CONSUMER_OFFSET = 15;
  private static final int UPDATE_BROKER_CONFIG = 25;
  private static final int DELETE_TOPIC_IN_BROKER = 215;
  private static final int DELETE_TOPIC_IN_NAMESERVER = 216;
  private static final int DELETE_EXPIRED_LOG = 329;

  static {
    // A closing RocketMQ client can throw in its own threads. Awaitility would blame whichever
    // test happens to be waiting.
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }

  private final Path data;
  private final List<String> options;
  private Process process;
  private PrintWriter commands;
  private BufferedReader responses;
  private Map<String, String> ready;

  private LocalTestBroker(Path data, List<String> options, Process process) throws IOException {
    this.data = data;
    this.options = options;
    this.process = process;
    this.commands = new PrintWriter(process.outputWriter(UTF_8), true);
    this.responses = process.inputReader(UTF_8);
    this.ready = readReadyLine(responses);
  }

  /** Starts a broker on free ports and a new data folder. */
  public static LocalTestBroker start() {
    return startWith();
  }

  /** Starts a broker whose proxy limits bodies to the given number of bytes. */
  public static LocalTestBroker start(int maxMessageSize) {
    return startWith("--max-message-size", Integer.toString(maxMessageSize));
  }

  /** Starts a broker with additional command-line options. */
  public static LocalTestBroker startWith(String... more) {
    List<String> options = List.of(more);
    try {
      Path data = Reaper.newFolder("lanekeeper-broker");
      return new LocalTestBroker(data, options, launch(data, options, "0", "0", "0"));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static Process launch(
      Path data, List<String> options, String port, String nameServerPort, String brokerPort)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    List<String> jar = List.of("-jar", Jars.localBroker().toString());
    command.add("-Xmx256m");
    command.addAll(QuickStart.options(jar));
    command.addAll(jar);
    command.addAll(List.of("--data", data.toString()));
    command.addAll(List.of("--port", port, "--namesrv-port", nameServerPort));
    command.addAll(List.of("--broker-port", brokerPort));
    if (!options.contains(STOCK_CLIENT_TIMEOUT)) {
      command.add("--dead-client-timeout=20s");
    }
    command.addAll(options);
    command.add("--with-parent");
    StartedProcesses.add("local-broker.jar");
    return Reaper.add(
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(data.resolve("stderr.txt").toFile()))
            .start());
  }

  private static Map<String, String> readReadyLine(BufferedReader responses) throws IOException {
    String line = responses.readLine();
    if (line == null || !line.startsWith("ready ")) {
      throw new IllegalStateException("the local broker did not start: " + line);
    }
    Map<String, String> parts = new HashMap<>();
    for (String part : line.split(" ", -1)) {
      int split = part.indexOf('=');
      if (split > 0) {
        parts.put(part.substring(0, split), part.substring(split + 1));
      }
    }
    return parts;
  }

  /** Sends SIGKILL to NameServer, broker and proxy, and waits for their process to exit. */
  public synchronized void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /**
   * Deletes the persisted order locks of a killed broker. This simulates a crash before the broker
   * persisted them, which it does every 10 s.
   */
  public synchronized void loseOrderLocks() {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file :
          files
              .filter(path -> path.getFileName().toString().startsWith("consumerOrderInfo"))
              .toList()) {
        Files.delete(file);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Copies the data folder as a crash of the host would leave it now. */
  public synchronized Path snapshot() throws IOException, InterruptedException {
    Path copy = Reaper.newFolder("lanekeeper-snapshot").resolve("data");
    String pid = Long.toString(process.pid());
    Tool.at(Path.of("kill")).run(data, "-STOP", pid);
    try {
      Tool.at(Path.of("cp")).run(data, "-R", data.toString(), copy.toString());
    } finally {
      Tool.at(Path.of("kill")).run(data, "-CONT", pid);
    }
    return copy;
  }

  /** Kills the broker, and starts it without everything that it has stored since a snapshot. */
  public synchronized void crashBackTo(Path snapshot) throws IOException, InterruptedException {
    kill();
    Files.move(data, snapshot.resolveSibling("lost"));
    Files.move(snapshot, data);
    startAgain();
  }

  /** Sets a consumer group's offset in the first queue, even beyond the queue's end. */
  public void storeOffset(String group, String topic, long offset) {
    request(
        "broker",
        UPDATE_CONSUMER_OFFSET,
        "\"consumerGroup\":\"%s\",\"topic\":\"%s\",\"queueId\":\"0\",\"commitOffset\":\"%d\""
            .formatted(group, topic, offset),
        "");
  }

  /** Sends SIGTERM, which persists offsets and order locks, and waits for the process to exit. */
  public synchronized void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }

  /** Restarts the broker after {@link #kill} or {@link #stop}, with the same ports and data. */
  public synchronized void startAgain() {
    try {
      process = launch(data, options, port("endpoints"), port("namesrv"), port("broker"));
      commands = new PrintWriter(process.outputWriter(UTF_8), true);
      responses = process.inputReader(UTF_8);
      ready = readReadyLine(responses);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the number of unacknowledged messages in a topic, including those in flight. */
  public long lag(String group, String topic) {
    String response = command("lag " + group + " " + topic);
    return Long.parseLong(response.substring(response.lastIndexOf(' ') + 1));
  }

  /**
   * Routes traffic from the RocketMQ proxy to the broker through a fault proxy, although both run
   * in one process. Use only with a dedicated broker: reverting the route would lose the next
   * acknowledgement, which goes to the previous address.
   */
  public FaultProxy insertFaultProxy() {
    FaultProxy proxy = FaultProxy.forwardingTo(readyField("broker"));
    command("announce " + proxy.port());
    return proxy;
  }

  /**
   * Makes new consumer groups start near the end of a topic, as they do once its first messages
   * have left the broker's memory. Use only with a dedicated broker.
   */
  public void startNewGroupsNearTheEnd() {
    request("broker", UPDATE_BROKER_CONFIG, "", "initPopOffsetByCheckMsgInMem=false");
  }

  /**
   * Makes the broker leave resets of offsets to connected classic clients, as older versions do.
   * Use only with a dedicated broker.
   */
  public void leaveResetsToClients() {
    request("broker", UPDATE_BROKER_CONFIG, "", "useServerSideResetOffset=false");
  }

  /** Deletes a topic with its messages and offsets, as {@code mqadmin deleteTopic} does. */
  public void deleteTopic(String name) {
    String fields = "\"topic\":\"" + name + "\"";
    request("broker", DELETE_TOPIC_IN_BROKER, fields, "");
    request("namesrv", DELETE_TOPIC_IN_NAMESERVER, fields, "");
  }

  /**
   * Lets the broker delete all files of its log but the last one. Use only with a dedicated broker.
   */
  public void expireMessages() {
    request("broker", UPDATE_BROKER_CONFIG, "", "fileReservedTime=0");
    request("broker", DELETE_EXPIRED_LOG, "", "");
  }

  private void request(String server, int code, String fields, String body) {
    byte[] header =
        ("{\"code\":"
                + code
                + ",\"language\":\"OTHER\",\"version\":0,\"opaque\":1,\"flag\":0,\"extFields\":{"
                + fields
                + "}}")
            .getBytes(UTF_8);
    byte[] content = body.getBytes(UTF_8);
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port(server)))) {
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(Integer.BYTES + header.length + content.length);
      out.writeInt(header.length);
      out.write(header);
      out.write(content);
      out.flush();
      DataInputStream in = new DataInputStream(socket.getInputStream());
      String response = new String(in.readNBytes(in.readInt()), UTF_8);
      if (!response.contains("\"code\":0,")) {
        throw new IllegalStateException("the server refuses: " + response);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the folder that contains all of the broker's files. */
  public Path data() {
    return data;
  }

  @Override
  public String nameServer() {
    return readyField("namesrv");
  }

  /** Returns the address of the first broker. */
  public String address() {
    return readyField("broker");
  }

  /** Returns the proxy's address for classic clients. Needs the option {@code --remoting}. */
  public String remoting() {
    return readyField("remoting");
  }

  /** Returns the file with the certificate of all servers. */
  public Path certificate() {
    return data.resolve("conf/tls.crt");
  }

  private String port(String name) {
    String address = readyField(name);
    return address.substring(address.lastIndexOf(':') + 1);
  }

  private String readyField(String name) {
    return requireNonNull(ready.get(name), () -> "no " + name + " in: " + ready);
  }

  @Override
  public String endpoints() {
    return readyField("endpoints");
  }

  @Override
  public void createTopic(String name, int queues) {
    command("topic " + name + ":" + queues);
  }

  @Override
  public void createNormalTopic(String name) {
    command("topic " + name + ":1:normal");
  }

  @Override
  public void changeQueues(String topic, int queues) {
    command("queues " + topic + " " + queues);
  }

  @Override
  public void createGroup(String name, boolean orderly) {
    command("group " + name + (orderly ? ":orderly" : ":concurrent"));
  }

  @Override
  public void createGroup(String name, int retryMaxTimes) {
    command("group " + name + ":orderly:" + retryMaxTimes);
  }

  private synchronized String command(String command) {
    commands.println(command);
    try {
      String response = responses.readLine();
      if (response == null || response.startsWith("error")) {
        throw new IllegalStateException(command + ": " + response);
      }
      return response;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  @Override
  public String toString() {
    return "local broker (NameServer, broker and proxy in one process) at " + endpoints();
  }
}
