package dev.lanekeeper.e2e.operating;

import static dev.lanekeeper.testing.RestrictedBroker.GET_OFFSET;
import static dev.lanekeeper.testing.RestrictedBroker.GET_SETTINGS;
import static dev.lanekeeper.testing.RestrictedBroker.LIST_GROUPS;
import static dev.lanekeeper.testing.RestrictedBroker.RESET_OFFSET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.OffsetReset;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.RestrictedBroker;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestNameServers;
import dev.lanekeeper.worker.operate.outbox.TopicScanner;
import dev.lanekeeper.worker.operate.outbox.TopicScanner.BrokerScan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Repairs and {@code doctor} for a user who may not read the broker's settings. {@code ClusterIT}
 * runs them with RocketMQ's own access control.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class MissingRightsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Map<String, Long> TO_SECOND_MESSAGE = Map.of("local-broker/0", 1L);

  private final String name = "rights-" + UUID.randomUUID();
  private final LocalTestBroker shared;
  private final Path folder;

  MissingRightsIT(TestBroker broker, @TempDir Path folder) {
    assumeThat(broker).isInstanceOf(LocalTestBroker.class); // Its NameServer is reachable.
    this.shared = (LocalTestBroker) broker;
    this.folder = folder;
  }

  @Test
  void offsetsAreResetWithoutTheSettings() throws Exception {
    consumeThreeOfFourMessages(shared);
    try (RestrictedBroker restricted = new RestrictedBroker(shared, GET_SETTINGS)) {
      offsets(restricted).reset(TO_SECOND_MESSAGE, false);
    }

    assertThat(shared.lag(name, name)).isEqualTo(3);
  }

  @Test
  void refusedResetIsReported() throws Exception {
    consumeThreeOfFourMessages(shared);
    try (RestrictedBroker restricted = new RestrictedBroker(shared, GET_SETTINGS, RESET_OFFSET)) {
      assertThatIOException()
          .isThrownBy(() -> offsets(restricted).reset(TO_SECOND_MESSAGE, false))
          .withMessageContaining("access denied");
    }
  }

  @Tag("long")
  @Test
  void ignoredResetFailsAndMakesNoListenerSkipMessages() throws Exception {
    DefaultLitePullConsumer listener = new DefaultLitePullConsumer(name);
    try (LocalTestBroker old = LocalTestBroker.startWith(LocalTestBroker.STOCK_CLIENT_TIMEOUT);
        RestrictedBroker restricted = new RestrictedBroker(old, GET_SETTINGS)) {
      old.leaveResetsToClients();
      consumeThreeOfFourMessages(old);
      assertResetFails(restricted); // The broker refuses, because no listener is connected.

      listener.setNamesrvAddr(old.nameServer());
      listener.setAutoCommit(false);
      listener.subscribe(name, "*");
      listener.start();
      ClusterReader cluster = new ClusterReader(TestNameServers.at(old.nameServer()), name, name);
      await()
          .atMost(TIMEOUT)
          .until(() ->
              cluster.consumers() instanceof ProbeResult.Success<Set<String>> connected
                  && !connected.value().isEmpty());
      assertResetFails(restricted); // The broker reports success, and changes nothing.

      assertThat(restricted.resetResponses())
          .as("the offsets at which the broker tells its listeners to continue")
          .last()
          .asString()
          .endsWith(":3}}");
    } finally {
      listener.shutdown();
    }
  }

  @Tag("long")
  @Test
  void pullModeStoresTheOffsetIfTheResetIsIgnored() throws Exception {
    try (LocalTestBroker old = LocalTestBroker.start();
        RestrictedBroker restricted = new RestrictedBroker(old, GET_SETTINGS)) {
      old.leaveResetsToClients();
      consumeThreeOfFourMessages(old);

      offsets(restricted).reset(TO_SECOND_MESSAGE, true);

      assertThat(old.lag(name, name)).isEqualTo(3);
    }
  }

  @Test
  void topicIsScannedWithoutTheSettings() throws Exception {
    consumeThreeOfFourMessages(shared);
    try (RestrictedBroker restricted = new RestrictedBroker(shared, GET_SETTINGS)) {
      assertThat(scan(restricted, Instant.EPOCH))
          .isEqualTo(new BrokerScan("local-broker", 4, true));
    }
  }

  @Tag("long")
  @Test
  void olderMessageInAnyQueueProvesThatAScanIsComplete() throws Exception {
    try (LocalTestBroker expiring = LocalTestBroker.start();
        RestrictedBroker restricted = new RestrictedBroker(expiring, GET_SETTINGS);
        ClassicProducer producer = new ClassicProducer(expiring.nameServer(), name)) {
      expiring.createTopic(name, 2);
      Message message = new Message(name, new byte[1]);
      producer.send(message, 0);
      Instant beforeTheKeptMessage = Instant.now();
      Sender.fillOneFileOfTheLog(expiring);
      producer.send(message, 1);
      expiring.expireMessages();

      await().atMost(TIMEOUT).until(() -> !scan(restricted, beforeTheKeptMessage).isComplete());

      assertThat(scan(restricted, Instant.now()).isComplete()).isTrue();
    }
  }

  @Test
  void doctorNamesEachCheckThatNeedsARightOnTheCluster() throws Exception {
    consumeThreeOfFourMessages(shared);

    DoctorReport report =
        doctor(
            List.of(GET_SETTINGS, LIST_GROUPS),
            "--endpoints=" + shared.endpoints(),
            "--sql-filter=amount > 10");

    assertThat(report.exitCode()).as(report.text()).isZero();
    report.assertFinding("note", "cluster", "not checked", "List on all groups");
    for (String check : List.of("cluster", "retention", "broker durability", "SQL filter")) {
      report.assertFinding("note", check, "not checked", "Get on the cluster");
    }
    assertThat(report.text()).doesNotContain("\"warning\"");
  }

  @Test
  void doctorComparesTheGroupsWithoutTheSettings() throws Exception {
    consumeThreeOfFourMessages(shared);

    doctor(List.of(GET_SETTINGS), "--endpoints=" + shared.endpoints())
        .assertFinding("ok", "cluster", "same settings on 1 broker");
    doctor(List.of(GET_SETTINGS), "--mode=pull")
        .assertFinding("ok", "consumer group", "exists on broker local-broker (version 5.");
  }

  @Test
  void doctorNamesTheRightsThatPullModeNeedsForItsGroup() throws Exception {
    shared.createTopic(name, 1);

    doctor(List.of(LIST_GROUPS), "--mode=pull")
        .assertFinding("note", "consumer group", "not checked", "List on all groups");
    doctor(List.of(GET_SETTINGS), "--mode=pull")
        .assertFinding("note", "consumer group", "not checked", "Get on the cluster");
  }

  @Test
  void doctorWarnsIfADocumentedRightIsMissing() throws Exception {
    consumeThreeOfFourMessages(shared);

    DoctorReport report = doctor(List.of(GET_OFFSET), "--endpoints=" + shared.endpoints());

    for (String check : List.of("start offset", "retry topic")) {
      report.assertFinding("warning", check, "not checked", "Get on the topic and the group");
    }
  }

  private void consumeThreeOfFourMessages(LocalTestBroker broker) throws Exception {
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), name)) {
      for (int number = 1; number <= 4; number++) {
        producer.send("plain", "key-" + number, "{}");
      }
    }
    broker.storeOffset(name, name, 3);
    await().atMost(TIMEOUT).until(() -> broker.lag(name, name) == 1);
  }

  private void assertResetFails(RestrictedBroker broker) {
    assertThatIOException()
        .isThrownBy(() -> offsets(broker).reset(TO_SECOND_MESSAGE, false))
        .withMessageContaining("useServerSideResetOffset=true");
  }

  private OffsetReset offsets(RestrictedBroker broker) {
    return new OffsetReset(TestNameServers.at(broker.nameServer()), name, name);
  }

  private BrokerScan scan(RestrictedBroker broker, Instant since) throws IOException {
    return new TopicScanner(TestNameServers.at(broker.nameServer()), name)
        .scan(since, Instant.now(), _ -> {})
        .get(0);
  }

  private DoctorReport doctor(List<Integer> refusedCodes, String... options) throws IOException {
    try (RestrictedBroker restricted =
        new RestrictedBroker(shared, refusedCodes.toArray(Integer[]::new))) {
      Stream<String> common =
          Stream.of(
              "--name-server=" + restricted.nameServer(),
              "--topic=" + name,
              "--group=" + name,
              "--db=jdbc:h2:" + folder.resolve("worker"));
      return DoctorReport.of(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    }
  }
}
