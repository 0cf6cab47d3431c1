package dev.lanekeeper.testing;

import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * Runs NameServer, broker and proxy from the official image in one container, as three processes
 * (CLUSTER mode). The proxy advertises its own address and port, so the container port must equal
 * the host port.
 */
public final class ContainerTestBroker implements TestBroker {
  private static final String START =
      """
      sh mqnamesrv &
      until (</dev/tcp/127.0.0.1/9876) 2>/dev/null; do sleep 1; done
      sh mqbroker -n 127.0.0.1:9876 -c /tmp/broker.conf &
      until sh mqadmin updateSubGroup -n 127.0.0.1:9876 -c DefaultCluster -g CID_DefaultHeartBeatSyncerTopic -d true | grep success
      do sleep 1; done
      exec sh mqproxy -n 127.0.0.1:9876 -pm cluster -pc /tmp/rmq-proxy.json
      """;

  private static final String BROKER =
      """
      brokerClusterName=DefaultCluster
      brokerName=broker-a
      brokerId=0
      brokerIP1=127.0.0.1
      autoCreateTopicEnable=false
      autoCreateSubscriptionGroup=false
      diskMaxUsedSpaceRatio=95
      """;

  private final GenericContainer<?> container;
  private final int port;

  private ContainerTestBroker(GenericContainer<?> container, int port) {
    this.container = container;
    this.port = port;
  }

  /** Pulls the image once, and returns why this machine cannot run it, if it cannot. */
  public static Optional<String> reasonToSkip() {
    return Pull.PROBLEM;
  }

  private static final class Pull {
    static final Optional<String> PROBLEM = DockerImages.reasonToSkip(image().toString());
  }

  private static DockerImageName image() {
    return DockerImageName.parse(requireNonNull(System.getProperty("lanekeeper.image.rocketmq")));
  }

  public static ContainerTestBroker start() {
    int port = Tool.freePort();
    String proxy =
        "{\"rocketMQClusterName\":\"DefaultCluster\",\"grpcServerPort\":"
            + port
            + ",\"channelExpiredTimeout\":20000,\"localServeAddr\":\"127.0.0.1\"}";
    GenericContainer<?> container =
        new GenericContainer<>(image())
            .withEnv("JAVA_OPT_EXT", "-Xms512m -Xmx512m -Xmn256m")
            .withExposedPorts(port)
            .withCreateContainerCmdModifier(command ->
                requireNonNull(command.getHostConfig())
                    .withPortBindings(
                        new PortBinding(
                            Ports.Binding.bindIpAndPort("127.0.0.1", port), new ExposedPort(port))))
            .withCopyToContainer(Transferable.of(BROKER), "/tmp/broker.conf")
            .withCopyToContainer(Transferable.of(proxy), "/tmp/rmq-proxy.json")
            .withCommand("bash", "-c", START)
            .waitingFor(
                Wait.forLogMessage(".*rocketmq-proxy startup successfully.*", 1)
                    .withStartupTimeout(Duration.ofMinutes(5)));
    container.start();
    return new ContainerTestBroker(container, port);
  }

  @Override
  public String endpoints() {
    return "127.0.0.1:" + port;
  }

  /** Returns the address of the proxy for other containers. */
  public String endpointsInDocker() {
    return addressOf(container) + ":" + port;
  }

  /** Returns a container's IP address in Docker's default network. */
  public static String addressOf(GenericContainer<?> container) {
    return requireNonNull(
        container
            .getContainerInfo()
            .getNetworkSettings()
            .getNetworks()
            .values()
            .iterator()
            .next()
            .getIpAddress());
  }

  @Override
  public void createTopic(String name, int queues) {
    createTopic(name, queues, "FIFO");
  }

  @Override
  public void createNormalTopic(String name) {
    createTopic(name, 1, "NORMAL");
  }

  private void createTopic(String name, int queues, String type) {
    String number = Integer.toString(queues);
    admin(
        "updateTopic",
        "-c",
        "DefaultCluster",
        "-t",
        name,
        "-r",
        number,
        "-w",
        number,
        "-a",
        "+message.type=" + type);
  }

  @Override
  public void changeQueues(String topic, int queues) {
    createTopic(topic, queues, "FIFO");
  }

  @Override
  public void createGroup(String name, boolean orderly) {
    createGroup(name, orderly, 10_000);
  }

  @Override
  public void createGroup(String name, int retryMaxTimes) {
    createGroup(name, true, retryMaxTimes);
  }

  private void createGroup(String name, boolean orderly, int retryMaxTimes) {
    admin(
        "updateSubGroup",
        "-c",
        "DefaultCluster",
        "-g",
        name,
        "-o",
        Boolean.toString(orderly),
        "-r",
        Integer.toString(retryMaxTimes));
  }

  /** Runs one command at a time, because several new JVMs exceed the timeout of mqadmin. */
  private synchronized void admin(String command, String... arguments) {
    String[] line = new String[arguments.length + 5];
    line[0] = "sh";
    line[1] = "mqadmin";
    line[2] = command;
    line[3] = "-n";
    line[4] = "127.0.0.1:9876";
    System.arraycopy(arguments, 0, line, 5, arguments.length);
    try {
      Container.ExecResult result = container.execInContainer(line);
      if (result.getExitCode() != 0 || !result.getStdout().contains("success")) {
        throw new IllegalStateException(command + ": " + result);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    container.close();
  }

  @Override
  public String toString() {
    return container.getDockerImageName() + " in a container at " + endpoints();
  }
}
