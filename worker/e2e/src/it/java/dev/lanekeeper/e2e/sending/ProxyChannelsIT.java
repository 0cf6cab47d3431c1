package dev.lanekeeper.e2e.sending;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.FaultProxy.Fault;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.java.impl.producer.OrderedProducer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

/** Tests the connections of all our gRPC clients, with the producer as the example. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class ProxyChannelsIT {
  private static final String TOPIC = "proxy-channels";
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  @AutoClose private final FaultProxy proxy;

  ProxyChannelsIT(TestBroker broker) {
    proxy = FaultProxy.forwardingTo(broker.endpoints());
  }

  @BeforeAll
  static void createTopic(TestBroker broker) {
    broker.createTopic(TOPIC, 1);
  }

  /** With the growing pauses of gRPC, the ninth attempt would come after about 70 s. */
  @Test
  void pausesBetweenAttemptsToConnectStayShort() throws IOException {
    try (Producer producer = OrderedProducer.start(Connect.to(proxy.endpoints()).build(), TOPIC)) {
      int before = proxy.connections();
      proxy.set(Fault.CUTTING);

      await().atMost(TIMEOUT).until(() -> proxy.connections() >= before + 9);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
  void replayUsesTheSecondAddressOfAHostNameIfTheFirstHangs(@TempDir Path folder) throws Exception {
    Path hosts =
        Files.write(
            folder.resolve("hosts"), List.of("127.0.0.1 proxies.test", "127.0.0.2 proxies.test"));
    Programs programs =
        new Programs(
            folder,
            "proxies.test:" + proxy.port(),
            TOPIC,
            TOPIC,
            Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts));
    proxy.set(Fault.STALLED);
    try (FaultProxy second = proxy.alsoAt("127.0.0.2")) {
      ProgramResult replay = programs.replayMore(TestLedger.interleaved(2, 3, 1), "--no-tls");

      assertThat(replay.exitCode()).as(replay.stderr()).isZero();
      assertThat(proxy.connections()).isPositive();
      assertThat(second.responseBytes()).isPositive();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpcClientTable", "futureStub"})
  void clientWithoutAFieldConnectsUnlessItMustVerifyCertificates(String field) throws Exception {
    // The loader stays open, because Netty's threads outlive the client.
    ClassLoader otherVersion = new RenamingLoader(field);
    Method connect =
        otherVersion
            .loadClass(Connect.class.getName())
            .getMethod("once", String.class, boolean.class);

    assertThatThrownBy(() -> connect.invoke(null, proxy.endpoints(), true))
        .hasStackTraceContaining("use version 5.2.2");
    assertThat(proxy.connections()).isZero();

    connect.invoke(null, proxy.endpoints(), false);
    assertThat(proxy.responseBytes()).isPositive();
  }

  /** Connects with the client of its own class loader. */
  public static final class Connect {
    private Connect() {}

    static ClientConfigurationBuilder to(String endpoints) {
      return ClientConfiguration.newBuilder()
          .setEndpoints(endpoints)
          .enableSsl(false)
          .setRequestTimeout(Duration.ofSeconds(30));
    }

    public static void once(String endpoints, boolean verifies) throws IOException {
      ClientConfigurationBuilder configuration = to(endpoints);
      if (verifies) {
        configuration
            .enableSsl(true)
            .addClientProperty(Tls.CA_PROPERTY, "src/test/resources/other-authority.crt");
      }
      OrderedProducer.start(configuration.build(), TOPIC).close();
    }
  }

  /** Loads a client in which one private field has another name of the same length. */
  private static final class RenamingLoader extends URLClassLoader {
    private final String field;

    RenamingLoader(String field) throws IOException {
      super(new URL[0], getPlatformClassLoader());
      this.field = field;
      for (Class<?> part : List.of(Connect.class, Tls.class, Producer.class, Logger.class)) {
        addURL(Jars.of(part).toUri().toURL());
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!name.matches(".*\\.(ClientManagerImpl|RpcClientImpl)")) {
        return super.findClass(name);
      }
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        byte[] renamed =
            new String(in.readAllBytes(), ISO_8859_1)
                .replace(field, field.toUpperCase(Locale.ROOT))
                .getBytes(ISO_8859_1);
        return defineClass(name, renamed, 0, renamed.length);
      } catch (IOException failure) {
        throw new ClassNotFoundException(name, failure);
      }
    }
  }
}
