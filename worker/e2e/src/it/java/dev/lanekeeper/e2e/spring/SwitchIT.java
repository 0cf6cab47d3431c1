package dev.lanekeeper.e2e.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the shapes of public listeners under rocketmq-spring and under step 1 in pull mode, and
 * compares the service's own tables. The service has the oldest supported Spring Boot.
 */
@ExtendWith(BrokerExtension.class)
class SwitchIT {

  private static final int CUSTOMERS = 20;
  private static final int MESSAGES = 2 * CUSTOMERS;
  private static final List<String> SHAPES =
      List.of(
          "caught", "flaky", "locked", "sending", "nested", "calling", "whole", "untyped",
          "tenant");
  private static final String RESULTS =
      "select concat_ws(' ', shape, name, detail) from result order by shape, name, id";

  @TempDir Path folder = Path.of("");

  private final String topic = "switch-" + UUID.randomUUID();
  private final TestBroker broker;

  SwitchIT(TestBroker broker) {
    this.broker = broker;
    broker.createNormalTopic(topic);
    broker.changeQueues(topic, 4);
    broker.createGroup(topic, false);
  }

  @Test
  void eachShapeWritesTheSameRowsAsUnderRocketMqSpring() throws Exception {
    for (String shape : Stream.concat(SHAPES.stream(), Stream.of("disabled", "two")).toList()) {
      broker.createGroup("before-" + shape, false);
      broker.createGroup("after-" + shape, false);
    }
    sendPurchases();
    try (ListenerService before = service("before");
        ListenerService after = service("after")) {
      before.start("--lanekeeper.enabled=false", disabled("before"));
      JavaProcess switched =
          after.startPackaged(
              "--lanekeeper.relay-enabled=false",
              "--lanekeeper.messages-per-transaction=32",
              "--lanekeeper.consumers.after-two.messages-per-transaction=1",
              disabled("after"));

      // The called service is down until both of its callers have parked all their groups.
      after.awaitReady();
      after.awaitCount(2 * MESSAGES, "held_message");
      for (ListenerService service : List.of(before, after)) {
        service.database.execute("insert into result (shape, name) values ('service', 'up')");
      }
      for (String shape : SHAPES) {
        before.awaitCount(MESSAGES, "result where shape = '" + shape + "'");
        after.awaitCount(MESSAGES, "result where shape = '" + shape + "'");
      }

      assertThat(after.rows(RESULTS))
          .containsExactlyElementsOf(before.rows(RESULTS))
          .contains("locked counter " + MESSAGES, "sending c7 2 2", "tenant c7 1 acme")
          .noneMatch(row -> row.startsWith("disabled"));
      assertThat(after.rows("select total from visit"))
          .isEqualTo(before.rows("select total from visit"));
      assertThat(after.rows("select 1 from group_history e where e::text like '%NoClassDefFound%'"))
          .isEmpty();
      assertStepTwoWorksAndWarns(after, switched);
    }
  }

  private static void assertStepTwoWorksAndWarns(ListenerService service, JavaProcess process) {
    service.awaitCount(MESSAGES, "outbox where type = 'after-acme'");
    service.awaitCount(MESSAGES, "outbox where type = 'inside'");
    service.awaitCount(MESSAGES / CUSTOMERS, "outbox where type = 'separate'");
    assertThat(process.stdout())
        .containsOnlyOnce("surrounds the listener")
        .contains(
            "ConsumedMarker] surrounds the listener com.example.listeners.StepTwo",
            "is sent after its transaction has ended");
  }

  @Test
  void hookInPrepareStartStopsTheStartAndNamesItsReplacement() throws Exception {
    try (ListenerService service = service("refused")) {
      ProgramResult result = service.start().await(SpringService.TIMEOUT);

      assertThat(result.exitCode()).isOne();
      assertThat(result.stdout()).contains("TenantWithHook has prepareStart", "MessageInterceptor");
    }
  }

  @Test
  void groupStartsAtTheEndOnceAndRepeatsOnlyTheMessageOfACrash() throws Exception {
    try (ListenerService service = service("crash");
        ClassicProducer producer = new ClassicProducer(broker.nameServer(), topic)) {
      producer.send("", "", "too early");
      JavaProcess first = service.start("--lanekeeper.start-from=end");
      service.awaitReady();
      producer.send("", "", "1");
      producer.send("", "", "2");
      first.await(SpringService.TIMEOUT);
      producer.send("", "", "3");

      service.start("--lanekeeper.start-from=end");
      service.awaitReady();

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(service.rows("select detail from result order by id"))
                  .containsExactly("1", "2", "2", "3"));
    }
  }

  /** Apache's servers ignore this namespace, so a socket takes the place of the NameServer. */
  @ParameterizedTest
  @ValueSource(strings = {"step-one", "step-two"})
  void requestsCarryTheNamespaceV2OfRocketMqSpring(String profile) throws Exception {
    try (ServerSocket nameServer = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        ListenerService service = service(profile)) {
      nameServer.setSoTimeout((int) SpringService.TIMEOUT.toMillis());
      service.start(
          "--rocketmq.name-server=127.0.0.1:" + nameServer.getLocalPort(),
          "--rocketmq.consumer.namespace-v2=instance-7");

      assertThat(firstRequest(nameServer)).contains("\"ns\":\"instance-7\"", "\"nsd\":\"true\"");
    }
  }

  private static String firstRequest(ServerSocket server) throws IOException {
    while (true) {
      try (Socket client = server.accept()) {
        byte[] length = client.getInputStream().readNBytes(Integer.BYTES);
        if (length.length > 0) {
          return new String(
              client.getInputStream().readNBytes(ByteBuffer.wrap(length).getInt()), UTF_8);
        }
      }
    }
  }

  private String disabled(String profile) {
    return "--rocketmq.consumer.listeners." + profile + "-disabled." + topic + "=false";
  }

  private void sendPurchases() throws Exception {
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), topic)) {
      for (int i = 0; i < MESSAGES; i++) {
        String body =
            "{\"customer\":\"c" + i % CUSTOMERS + "\",\"number\":" + (i / CUSTOMERS + 1) + "}";
        Message message = new Message(topic, "purchase", "key-" + i, body.getBytes(UTF_8));
        message.putUserProperty("tenant", "acme");
        producer.send(message, i % CUSTOMERS);
      }
    }
  }

  private ListenerService service(String profile) {
    return new ListenerService(folder, broker, topic, profile);
  }
}
