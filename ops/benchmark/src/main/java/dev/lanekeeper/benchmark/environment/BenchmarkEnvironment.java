package dev.lanekeeper.benchmark.environment;

import com.sun.net.httpserver.HttpServer;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientException;
import org.jspecify.annotations.Nullable;

/**
 * The broker, database servers, message sender and temporary folder that all measurements of a
 * benchmark run share. Not thread-safe.
 */
public final class BenchmarkEnvironment implements AutoCloseable {
  private final PrintWriter progress;
  private final Path folder = Files.createTempDirectory("lanekeeper-benchmark");
  private final CompilerPriority compilerPriority;
  private final LocalBroker broker;
  private final PostgresServer postgres;
  private @Nullable MariaDbServer mariaDb;
  private final Sender sender;
  private final MachineUsage usage;
  private final HttpServer spanCollector = startSpanCollector();
  private int names;

  /**
   * Starts the broker, PostgreSQL and the sender.
   *
   * @param brokerJar the path of local-broker.jar
   * @param brokerOptions additional options of local-broker.jar
   * @param progress receives progress messages
   */
  public BenchmarkEnvironment(
      Path brokerJar,
      List<String> brokerOptions,
      CompilerPriority compilerPriority,
      PrintWriter progress)
      throws IOException, ClientException {
    this.progress = progress;
    this.compilerPriority = compilerPriority;
    this.broker = new LocalBroker(brokerJar, brokerOptions, compilerPriority, folder);
    this.postgres = PostgresServer.start(folder.resolve("postgres"));
    this.sender = new Sender(broker.endpoints());
    // PostgreSQL runs as a daemon, so it must be listed separately for CPU accounting. All other
    // processes of the benchmark are descendants of this JVM.
    this.usage = MachineUsage.begin(List.of(ProcessHandle.current(), postgres.process()));
  }

  public String endpoints() {
    return broker.endpoints();
  }

  public String nameServer() {
    return broker.nameServer();
  }

  /** Returns the processor time of the broker with its proxy. */
  public double brokerCpuSeconds() {
    return broker.cpuSeconds();
  }

  /** Returns the part of {@link #brokerCpuSeconds} that its JIT compilers have used. */
  public double brokerCompilerCpuSeconds() throws IOException {
    return broker.compilerCpuSeconds();
  }

  public CompilerPriority compilerPriority() {
    return compilerPriority;
  }

  private static HttpServer startSpanCollector() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, -1);
          }
        });
    server.start();
    return server;
  }

  /** Returns the URL of an OTLP endpoint that discards its spans. */
  public String spanCollector() {
    return "http://127.0.0.1:" + spanCollector.getAddress().getPort();
  }

  /** Returns the server for a kind of database, or empty for H2. Starts MariaDB on first use. */
  public Optional<DatabaseServer> server(DatabaseProduct product) {
    return switch (product) {
      case H2 -> Optional.empty();
      case POSTGRESQL -> Optional.of(postgres);
      case MARIADB -> Optional.of(mariaDb());
    };
  }

  private MariaDbServer mariaDb() {
    MariaDbServer running = mariaDb == null ? MariaDbServer.start(file("mariadb")) : mariaDb;
    mariaDb = running;
    return running;
  }

  public Sender sender() {
    return sender;
  }

  /** Creates a topic and a consumer group with the same name, and returns that name. */
  public String createTopic(int queues) throws IOException {
    names++;
    String name = "benchmark_" + names;
    broker.createTopic(name, queues);
    return name;
  }

  /** Creates a consumer group, and returns its name. */
  public String createGroup() throws IOException {
    names++;
    String name = "benchmark_" + names;
    broker.createGroup(name);
    return name;
  }

  /** Returns the number of messages after the offsets that the broker has stored for a group. */
  public long lag(String group, String topic) throws IOException {
    return broker.lag(group, topic);
  }

  /** Creates a database with Lanekeeper's tables and returns its JDBC URL. */
  public String createDatabase(DatabaseProduct product, String name) {
    String url = server(product).orElseThrow().create(name);
    LedgerDatabase.createTables(url);
    return url;
  }

  /** Returns the path of a file in the temporary folder, which {@link #close} deletes. */
  public Path file(String name) {
    return folder.resolve(name);
  }

  /** Returns the machine's specification and its load from other programs so far. */
  public Conditions conditions() throws IOException {
    return usage.conditions();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would need a library.
  public void report(String format, Object... values) {
    progress.println(String.format(Locale.ROOT, format, values));
    progress.flush();
  }

  @Override
  public void close() throws IOException {
    spanCollector.stop(0);
    sender.close();
    broker.close();
    postgres.close();
    if (mariaDb != null) {
      mariaDb.close();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    }
  }
}
