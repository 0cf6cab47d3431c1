package dev.lanekeeper.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.JavaProcess;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * RocketMQ's own main classes as child processes, with their default cache times. The ports are
 * fixed, and some listen on all interfaces, so this needs a private network. Not thread-safe.
 */
final class StockCluster implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(5);
  static final String NAME_SERVER = "127.0.0.1:9876";
  private static final String PACKAGE = "org.apache.rocketmq.";

  enum Feature {
    CONTROLLER,
    ACL
  }

  enum Node {
    NAMESRV("", 9876),
    A("broker-a", 10911),
    B("broker-b", 10921),
    C("broker-c", 10931),
    A_REPLICA("broker-a", 10941),
    PROXY_1("", 8081),
    PROXY_2("", 8082);

    final String brokerName;
    final int port;

    Node(String brokerName, int port) {
      this.brokerName = brokerName;
      this.port = port;
    }

    String address() {
      return "127.0.0.1:" + port;
    }
  }

  private final Map<Node, JavaProcess> processes = new ConcurrentHashMap<>();
  private final String adminSecret = "k" + UUID.randomUUID();
  private final Path folder;
  private final String version;
  private final String proxyVersion;
  private final Set<Feature> features;

  StockCluster(String version, String proxyVersion, Feature... features) throws IOException {
    for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
      assertThat(network.isLoopback()).as("the network is private; use ops/cluster/run").isTrue();
    }
    this.folder =
        Files.createTempDirectory(Files.createDirectories(root().resolve("runs")), version + "-");
    this.version = version;
    this.proxyVersion = proxyVersion;
    this.features = Set.of(features);
    Path conf = Files.createDirectory(folder.resolve("conf"));
    for (String program : List.of("namesrv", "broker", "tools")) { // Version 4 needs these files.
      Files.writeString(conf.resolve("logback_" + program + ".xml"), "<configuration/>");
    }
    if (this.features.contains(Feature.ACL)) {
      Files.writeString(conf.resolve("tools.yml"), "accessKey: keeper\nsecretKey: " + adminSecret);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  /** Returns the folder with the class paths, logs and results. */
  static Path root() {
    return Path.of(System.getProperty("cluster.folder"));
  }

  Path folder() {
    return folder;
  }

  String endpoints() {
    return Stream.of(Node.PROXY_1, Node.PROXY_2)
        .filter(processes::containsKey)
        .map(Node::address)
        .collect(Collectors.joining(";"));
  }

  /** Starts the NameServer, the brokers in the given order, and the first proxy. */
  void boot(Node... brokers) throws IOException {
    bootWithoutProxy(brokers);
    admin("updateSubGroup -c DefaultCluster -g CID_DefaultHeartBeatSyncerTopic -d true");
    start(Node.PROXY_1);
  }

  void bootWithoutProxy(Node... brokers) throws IOException {
    start(Node.NAMESRV);
    for (Node broker : brokers) {
      start(broker);
    }
  }

  /** Starts a node with its earlier data, and waits until it is ready. */
  void start(Node node) throws IOException {
    Path home = Files.createDirectories(folder.resolve(node.name()));
    JavaProcess process =
        switch (node) {
          case NAMESRV ->
              launch(
                  home,
                  version,
                  "namesrv.NamesrvStartup",
                  "-c",
                  write(home, nameServerSettings(home)));
          case A, B, C, A_REPLICA ->
              launch(
                  home,
                  version,
                  "broker.BrokerStartup",
                  "-c",
                  write(home, brokerSettings(node, home)));
          case PROXY_1, PROXY_2 ->
              launch(
                  home,
                  proxyVersion,
                  "proxy.ProxyStartup",
                  "-pc",
                  write(home, proxySettings(node)));
        };
    processes.put(node, process);
    await()
        .atMost(TIMEOUT)
        .failFast(node + " ended; see " + home, () -> !process.isAlive())
        .untilAsserted(() ->
            assertThat(process.stdout()).containsAnyOf("boot success", "startup successfully"));
  }

  JavaProcess process(Node node) {
    return Objects.requireNonNull(processes.get(node));
  }

  /** Repeats an mqadmin command until it reports success. */
  void admin(String command) {
    admin(command, "success");
  }

  /** Repeats an mqadmin command until its output has a pattern, and returns that output. */
  String admin(String command, String pattern) {
    String[] words = (command + " -n " + NAME_SERVER).split(" ", -1);
    return await(words[0])
        .atMost(TIMEOUT)
        .until(
            () ->
                launch(folder, version, "tools.command.MQAdminStartup", words)
                    .await(TIMEOUT)
                    .stdout(),
            Pattern.compile(pattern).asPredicate());
  }

  private JavaProcess launch(Path home, String release, String mainClass, String... arguments)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", // Shortens the start.
                "-Xms128m",
                "-Xmx400m",
                "-Djava.net.preferIPv4Stack=true",
                "-Duser.home=" + home));
    Stream.of("java.nio", "sun.nio.ch", "jdk.internal.ref", "java.lang")
        .forEach(name -> command.add("--add-opens=java.base/" + name + "=ALL-UNNAMED"));
    command.add(PACKAGE + mainClass);
    command.addAll(List.of(arguments));
    return JavaProcess.start(
        home,
        Map.of(
            "CLASSPATH",
            Files.readString(root().resolve(release + ".classpath")),
            "ROCKETMQ_HOME",
            folder.toString(),
            "RMQ_PROXY_HOME",
            folder.toString(),
            "NAMESRV_ADDR",
            NAME_SERVER),
        command);
  }

  private static String write(Path home, String settings) throws IOException {
    return Files.writeString(home.resolve("settings"), settings).toString();
  }

  private String nameServerSettings(Path home) {
    return """
    bindAddress=127.0.0.1
    listenPort=9876
    enableControllerInNamesrv=%s
    controllerDLegerGroup=vote
    controllerDLegerPeers=n0-127.0.0.1:9878
    controllerDLegerSelfId=n0
    controllerStorePath=%s/votes
    """
        .formatted(features.contains(Feature.CONTROLLER), home);
  }

  private String brokerSettings(Node node, Path home) {
    String settings =
        """
        brokerClusterName=DefaultCluster
        brokerName=%s
        listenPort=%s
        storePathRootDir=%s/store
        brokerIP1=127.0.0.1
        brokerIP2=127.0.0.1
        autoCreateTopicEnable=false
        autoCreateSubscriptionGroup=false
        # Small files, little work while idle, and tolerance for a busy machine.
        mappedFileSizeCommitLog=16777216
        mappedFileSizeConsumeQueue=200000
        mappedFileSizeTimerLog=1048576
        maxHashSlotNum=10000
        maxIndexNum=100000
        enableCompaction=false
        timerFlushIntervalMs=60000
        transactionMetricFlushInterval=1000
        waitTimeMillsInSendQueue=5000
        """
            .formatted(node.brokerName, node.port, home);
    if (features.contains(Feature.CONTROLLER)) {
      settings +=
          """
          enableControllerMode=true
          controllerAddr=127.0.0.1:9878
          allAckInSyncStateSet=true
          """;
    }
    if (features.contains(Feature.ACL)) {
      settings +=
          """
          authenticationEnabled=true
          authorizationEnabled=true
          authenticationMetadataProvider=%1$sauth.authentication.provider.LocalAuthenticationMetadataProvider
          authorizationMetadataProvider=%1$sauth.authorization.provider.LocalAuthorizationMetadataProvider
          initAuthenticationUser={"username":"keeper","password":"%2$s"}
          innerClientAuthenticationCredentials=%3$s
          """
              .formatted(PACKAGE, adminSecret, adminCredentials());
    }
    return settings;
  }

  private String proxySettings(Node node) {
    ObjectNode settings =
        JsonNodeFactory.instance
            .objectNode()
            .put("proxyMode", "CLUSTER")
            .put("proxyName", node.name())
            .put("rocketMQClusterName", "DefaultCluster")
            .put("namesrvAddr", NAME_SERVER)
            .put("localServeAddr", "127.0.0.1")
            .put("remotingAccessAddr", "127.0.0.1")
            .put("grpcServerPort", node.port)
            .put("remotingListenPort", node.port + 10)
            .put("useEndpointPortFromRequest", true) // The proxies differ only by port.
            .put("rocketmqMQClientNum", 2);
    if (features.contains(Feature.ACL)) {
      settings
          .put("authenticationEnabled", true)
          .put("authorizationEnabled", true)
          .put("enableAclRpcHookForClusterMode", true)
          .put(
              "authenticationMetadataProvider",
              PACKAGE + "proxy.auth.ProxyAuthenticationMetadataProvider")
          .put(
              "authorizationMetadataProvider",
              PACKAGE + "proxy.auth.ProxyAuthorizationMetadataProvider")
          .put("innerClientAuthenticationCredentials", adminCredentials());
    }
    return settings.toString();
  }

  private String adminCredentials() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("accessKey", "keeper")
        .put("secretKey", adminSecret)
        .toString();
  }

  @Override
  public void close() {
    processes.values().forEach(JavaProcess::close);
    await()
        .atMost(TIMEOUT)
        .until(() -> processes.values().stream().noneMatch(JavaProcess::isAlive));
  }
}
