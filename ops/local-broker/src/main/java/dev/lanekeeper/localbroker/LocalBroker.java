package dev.lanekeeper.localbroker;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code local-broker}: starts the servers, prints a line that reports them as ready,
 * and executes commands until it is stopped.
 */
@Command(
    name = "local-broker",
    mixinStandardHelpOptions = true,
    versionProvider = LocalBroker.Version.class,
    sortOptions = false,
    exitCodeOnInvalidInput = ExitStatus.USAGE,
    exitCodeOnExecutionException = ExitStatus.BUG,
    description = {
      "RocketMQ 5.5.1 in one process: NameServer, broker and proxy, on 127.0.0.1 only.",
      "For development, demos and tests; never for production: one copy of every message, no"
          + " replication, no access control except with --credentials-file."
    })
public final class LocalBroker implements Callable<Integer> {
  private static final int MAX_BROKERS = 4;
  private static final String NOTE =
      "local-broker: for development, demos and tests only: one copy of every message, no"
          + " replication";

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      defaultValue = "data/local-broker",
      description = "Where messages, offsets and logs are kept. Default: ${DEFAULT-VALUE}")
  private Path data = Path.of("data/local-broker");

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "8081",
      description =
          "The proxy's gRPC port, the one that clients use; 0 picks a free one. Default: ${DEFAULT-VALUE}")
  private int port;

  @Option(
      names = "--namesrv-port",
      paramLabel = "PORT",
      defaultValue = "0",
      description = "The NameServer's port; 0 picks a free one. Default: ${DEFAULT-VALUE}")
  private int namesrvPort;

  @Option(
      names = "--broker-port",
      paramLabel = "PORT",
      defaultValue = "0",
      description =
          "The first broker's port, which takes the one two below it too; 0 picks free ones. Default: ${DEFAULT-VALUE}")
  private int brokerPort;

  @Option(
      names = "--remoting",
      description =
          "Let the proxy also serve classic clients, on a free port that the line 'ready' shows.")
  private boolean remoting;

  @Option(
      names = "--brokers",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "The number of brokers, from 1 to "
              + MAX_BROKERS
              + ". Each has the queues of every topic. Default:"
              + " ${DEFAULT-VALUE}")
  private int brokerCount;

  @Option(
      names = "--topic",
      paramLabel = "NAME[:QUEUES[:normal]]",
      description = "A topic to create, by default FIFO with 8 queues. You can repeat this option.")
  private List<TopicSpec> topics = new ArrayList<>();

  @Option(
      names = "--group",
      paramLabel = "NAME[:orderly|concurrent[:RETRIES]]",
      description = "A consumer group to create, by default orderly. You can repeat this option.")
  private List<GroupSpec> groups = new ArrayList<>();

  @Option(
      names = "--proxy-mode",
      paramLabel = "cluster|local|none",
      defaultValue = "cluster",
      description =
          "cluster as in production, local, or none for pull mode only. Default: ${DEFAULT-VALUE}")
  private ProxyMode proxyMode = ProxyMode.CLUSTER;

  @Option(
      names = "--dead-client-timeout",
      paramLabel = "DURATION",
      defaultValue = "120s",
      description =
          "How long a stock PushConsumer may be silent before other clients get its messages,"
              + " at least 20s. Default: ${DEFAULT-VALUE}, the server's own")
  private DeadClientTimeout deadClientTimeout = DeadClientTimeout.parse("120s");

  @Option(
      names = "--max-message-size",
      paramLabel = "BYTES",
      defaultValue = "4194304",
      description =
          "The maximum size of a message body. Default: ${DEFAULT-VALUE}, the server's own")
  private int maxMessageSize;

  @Option(
      names = "--batch-ack",
      description = "Let the proxy forward acknowledgements in batches (enableBatchAck).")
  private boolean batchAck;

  @Option(
      names = "--large-files",
      description =
          "Use RocketMQ's default file sizes, for millions of messages. Never change this for a data folder.")
  private boolean largeFiles;

  @Option(
      names = "--tls",
      paramLabel = "permissive|enforcing|disabled",
      defaultValue = "permissive",
      description =
          "Whether clients may, must or cannot use TLS. The certificate, conf/tls.crt in the data folder, is self-signed, and new"
              + " at each start. Default: ${DEFAULT-VALUE}")
  private TlsMode tls = TlsMode.PERMISSIVE;

  @Option(
      names = "--credentials-file",
      paramLabel = "FILE",
      description =
          "Require credentials from every client. The file contains the lines \"accessKey: NAME\""
              + " and \"secretKey: SECRET\". By default, no credentials are required.")
  private @Nullable Path credentialsFile;

  @Option(
      names = "--with-parent",
      description = "Stop when standard input ends, as it does when the parent process dies.")
  private boolean withParent;

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      defaultValue = "WARN",
      description =
          "The level of RocketMQ's log in the data folder: ERROR, WARN, INFO or DEBUG. Default:"
              + " ${DEFAULT-VALUE}")
  private String logLevel = "WARN";

  private final PrintStream replies;
  private final Servers servers = new Servers();

  private LocalBroker(PrintStream replies) {
    this.replies = replies;
  }

  public static void main(String[] arguments) {
    PrintStream replies = System.out;
    // Redirect RocketMQ's output, so that standard output contains only the "ready" line and the
    // replies to commands.
    System.setOut(System.err);
    System.exit(commandLine(new LocalBroker(replies)).execute(arguments));
  }

  private static CommandLine commandLine(LocalBroker broker) {
    return new CommandLine(broker)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOut(new PrintWriter(broker.replies, true, StandardCharsets.UTF_8))
        .registerConverter(TopicSpec.class, Converters.of(TopicSpec::parse))
        .registerConverter(DeadClientTimeout.class, Converters.of(DeadClientTimeout::parse))
        .registerConverter(GroupSpec.class, Converters.of(GroupSpec::parse))
        .setParameterExceptionHandler((failure, _) -> Failures.reportUsage(failure))
        .setExecutionExceptionHandler((failure, _, _) -> Failures.report(failure));
  }

  @Override
  public Integer call() throws Exception {
    Optional<Credentials> credentials =
        credentialsFile == null ? Optional.empty() : Optional.of(Credentials.read(credentialsFile));
    validateBrokerCount();
    Ports ports =
        PortAllocator.of(
            port, namesrvPort, brokerPort, brokerCount, remoting && proxyMode != ProxyMode.NONE);
    DataFolder folder = DataFolder.open(data);
    requireSameBrokerCount(folder);
    System.err.println(NOTE + (credentials.isPresent() ? "" : ", no access control"));
    SystemProperties.set(folder, logLevel);
    GrpcLogging.suppressInfoLogs();
    HeapTuning.apply();
    Runtime.getRuntime().addShutdownHook(new Thread(new ShutdownHook(servers), "stop"));
    Catalog catalog =
        servers.start(
            folder,
            ports,
            new ServerOptions(
                proxyMode,
                deadClientTimeout,
                maxMessageSize,
                batchAck,
                largeFiles,
                tls,
                credentials));
    for (GroupSpec group : groups) {
      catalog.create(group);
    }
    for (TopicSpec topic : topics) {
      keepOrCreate(topic, catalog);
    }
    replies.print(readyLine(folder, ports));
    ports
        .remoting()
        .ifPresent(number -> replies.print(" remoting=" + Ports.LOOPBACK + ":" + number));
    replies.println();
    replies.flush();
    serve(new Commands(catalog));
    return ExitStatus.DONE;
  }

  private void validateBrokerCount() throws RefusedException {
    if (brokerCount < 1 || brokerCount > MAX_BROKERS) {
      throw new RefusedException(
          ExitStatus.USAGE,
          "--brokers " + brokerCount + ": write a number from 1 to " + MAX_BROKERS);
    }
    if (brokerCount > 1 && proxyMode == ProxyMode.LOCAL) {
      throw new RefusedException(
          ExitStatus.USAGE, "a local proxy serves only one broker; use --proxy-mode cluster");
    }
  }

  /** Fewer brokers than before would hide messages, and additional ones would lack the topics. */
  private void requireSameBrokerCount(DataFolder folder) throws RefusedException {
    long stored =
        IntStream.rangeClosed(1, MAX_BROKERS)
            .filter(number -> Files.exists(BrokerNode.store(folder, number)))
            .count();
    if (stored > 0 && stored != brokerCount) {
      throw new RefusedException(
          ExitStatus.USAGE,
          String.format(
              Locale.ROOT,
              "data folder %s was created with --brokers %d; use that, or choose another folder"
                  + " with --data",
              folder.path(),
              stored));
    }
  }

  /**
   * Creates a topic. An existing topic keeps its queue count, because fewer queues would hide
   * messages.
   */
  private static void keepOrCreate(TopicSpec topic, Catalog catalog)
      throws RefusedException, InterruptedException {
    int queueCount = catalog.queues(topic.name()).orElse(topic.queues());
    if (queueCount != topic.queues()) {
      System.err.printf(
          Locale.ROOT,
          "local-broker: topic %s keeps the %d queues it has in this data folder%n",
          topic.name(),
          queueCount);
    }
    catalog.create(new TopicSpec(topic.name(), queueCount, topic.type()));
  }

  private String readyLine(DataFolder folder, Ports ports) {
    return String.format(
        Locale.ROOT,
        "ready endpoints=%s namesrv=%s broker=%s proxy-mode=%s data=%s pid=%d",
        proxyMode == ProxyMode.NONE ? "none" : ports.endpoints(),
        ports.namesrvAddress(),
        ports.brokerAddress(),
        proxyMode.name().toLowerCase(Locale.ROOT),
        folder.path(),
        ProcessHandle.current().pid());
  }

  private void serve(Commands commands) throws InterruptedException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    boolean stopped = new StandardInput(lines, replies).serve(commands);
    if (!stopped && !withParent) {
      new CountDownLatch(1).await();
    }
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {
        "local-broker " + LocalBroker.class.getPackage().getImplementationVersion()
      };
    }
  }
}
