package dev.lanekeeper.e2e.cluster;

import static dev.lanekeeper.e2e.cluster.ClusterWorker.ADMIN;
import static dev.lanekeeper.e2e.cluster.StockCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.lanekeeper.e2e.cluster.StockCluster.Feature;
import dev.lanekeeper.e2e.cluster.StockCluster.Node;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Incidents on stock RocketMQ clusters. Start it with {@code ops/cluster/run} or {@code -Plong}.
 */
@EnabledIfSystemProperty(named = "cluster.folder", matches = ".+")
@Tag("long")
@Execution(ExecutionMode.SAME_THREAD)
class ClusterIT {
  private static final String CURRENT = "5.5.0";
  private static final String REASON = "--reason=incident";
  private static final Results RESULTS = new Results();

  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  @AfterEach
  void closeAll() {
    assertAll(resources.stream().map(resource -> resource::close));
  }

  @Test
  void guaranteesHoldWhenABrokerFails() throws Exception {
    StockCluster cluster = twoBrokersAndProxies();
    Deployment orders = deploy(cluster, "orders", Map.of(), Node.A, Node.B);
    cluster.admin("updateTopic -c DefaultCluster -t ledger -a +message.type=FIFO");
    orders.start();

    orders.incident(
        "restart a broker",
        load -> {
          cluster.process(Node.B).terminate();
          cluster.process(Node.B).await(TIMEOUT);
          cluster.start(Node.B);
          load.awaitRounds(15); // Longer than the route cache.
        });
    orders.incident(
        "kill a broker with a backlog",
        load -> {
          orders.operate("pause", REASON);
          load.awaitRounds(3);
          JavaProcess replay = startReplay(cluster);
          cluster.process(Node.B).kill();
          orders.operate("resume");
          orders.awaitMissingBrokers(1);
          orders.simple.awaitMetric("lanekeeper_backlog{", value -> value.isNaN());
          orders.push.awaitLog("broker broker-b of topic orders is missing");
          // The doctor may ask the other proxy, whose cached route expires at another time.
          await()
              .atMost(TIMEOUT)
              .untilAsserted(() ->
                  orders.push.doctor().assertFinding("warning", "brokers", "broker-b is missing"));
          assertThat(replay.await(TIMEOUT).exitCode()).as(replay.stderr()).isZero();
          assertThat(replay.stderr()).contains("the broker at " + Node.B.address());
          load.awaitRounds(3);
          cluster.start(Node.B);
          orders.awaitMissingBrokers(0);
        });
    orders.incident(
        "freeze a broker",
        load -> {
          JavaProcess replay = startReplay(cluster);
          cluster.process(Node.B).suspend();
          orders.awaitMissingBrokers(1);
          assertThat(replay.await(TIMEOUT).exitCode()).as(replay.stderr()).isZero();
          load.awaitRounds(3);
          cluster.process(Node.B).resume();
          orders.awaitMissingBrokers(0);
        });
  }

  @Test
  void guaranteesHoldWhenBrokersAndProxiesChange() throws Exception {
    StockCluster cluster = twoBrokersAndProxies();
    Deployment orders = deploy(cluster, "orders", Map.of(), Node.A, Node.B);
    orders.start();

    orders.incident(
        "add a broker with a backlog",
        load -> {
          cluster.start(Node.C);
          orders.simple.doctor(ADMIN).assertFinding("warning", "cluster", "missing on broker-c");
          orders.createGroups();
          orders.operate("pause", REASON);
          orders.createTopic(Node.C);
          load.awaitRounds(20); // Longer than the route cache.
          orders.operate("resume");
        });
    orders.incident(
        "kill each proxy in turn",
        load -> {
          for (Node proxy : List.of(Node.PROXY_1, Node.PROXY_2)) {
            cluster.process(proxy).kill();
            load.awaitRounds(3);
            cluster.start(proxy);
          }
        });
    assertDoctorReportsOrAvoidsAutomaticCreation(cluster);
  }

  private static void assertDoctorReportsOrAvoidsAutomaticCreation(StockCluster cluster)
      throws Exception {
    cluster.admin("updateBrokerConfig -c DefaultCluster -k autoCreateSubscriptionGroup -v true");
    try (ClusterWorker typo = new ClusterWorker(cluster, "orders", "typo", Map.of())) {
      for (int run = 0; run < 2; run++) {
        typo.doctor(ADMIN).assertFinding("error", "consumer group", "does not exist");
      }
      typo.doctor().assertFinding("note", "consumer group", "even by this check");
    }
  }

  @Test
  void guaranteesHoldDuringAControllerFailover() throws Exception {
    StockCluster cluster = closeAfterTest(new StockCluster(CURRENT, CURRENT, Feature.CONTROLLER));
    cluster.boot(Node.A, Node.A_REPLICA);
    Deployment orders = deploy(cluster, "orders", Map.of(), Node.A);
    orders.start();

    orders.incident(
        "controller failover",
        _ -> {
          cluster.admin("getSyncStateSet -a 127.0.0.1:9878 -b broker-a", "SyncStateSetNums\\s+2");
          await()
              .atMost(TIMEOUT)
              .pollInterval(Duration.ofSeconds(3))
              .untilAsserted(
                  () -> orders.simple.doctor().assertFinding("ok", "brokers", "1 replica"));
          orders.simple.doctor().assertFinding("ok", "topic", "FIFO, 8 queues");
          cluster.process(Node.A).kill();
        });
  }

  @Test
  void lateStartAndRewindWorkWithAccessControl() throws Exception {
    StockCluster cluster = closeAfterTest(new StockCluster(CURRENT, CURRENT, Feature.ACL));
    cluster.boot(Node.A);
    Deployment orders = deploy(cluster, "orders", createUser(cluster), Node.A);
    Instant start = Instant.now();

    orders.incident(
        "ACL, late start and rewind",
        _ -> {
          orders.workers().forEach(worker -> worker.start(ADMIN));
          orders.simple.awaitLog("is new: it starts at the first of");
          orders.operate("pause", REASON);
          orders.simple.awaitMetric("lanekeeper_backlog{", value -> value > 0);
          assertThat(orders.simple.doctor(ADMIN).text())
              .contains("has version 5.5.0")
              .doesNotContain("access denied");
          assertThat(orders.simple.command("rewind", "--to=" + start, ADMIN, REASON).stderr())
              .contains("access denied");
          grant(cluster, "Pub,Sub,Get,Update");
          orders.operate("rewind", "--to=" + start, ADMIN, REASON);
          orders.operate("resume");
        });
  }

  @Test
  void documentedRightsSufficeForTheMainJobAndItsRepairs() throws Exception {
    StockCluster cluster = closeAfterTest(new StockCluster("5.5.1", "5.5.1", Feature.ACL));
    cluster.boot(Node.A);
    SecuredShop shop = closeAfterTest(new SecuredShop(cluster));

    shop.runMainJob();
    shop.runDoctor();
    shop.redriveAParkedGroup();
    shop.rewindToTheStart();
    shop.restoreTheDatabase();
    shop.cutOffTheNameServer();
  }

  @Test
  void brokerThatDeliversNothingIsExplained() throws Exception {
    StockCluster cluster = closeAfterTest(new StockCluster("5.3.3", "5.3.3", Feature.ACL));
    cluster.boot(Node.A);
    Deployment orders = deploy(cluster, "orders", createUser(cluster), Node.A);

    orders.simple.doctor(ADMIN).assertFinding("error", "cluster", "5.3.3", "rocketmq#9518");
    orders.simple.doctor().assertFinding("note", "credentials", "rocketmq#9518");
    for (ClusterWorker worker : List.of(orders.simple, orders.push)) {
      worker.start("--until-idle=5s");
      worker.awaitLog("ends every receive at once");
      worker.awaitMetric("lanekeeper_outage{side=\"receiving\"", value -> value == 1);
      assertThat(worker.process().stderr()).doesNotContain("no message for");
    }
  }

  @Test
  void rewindOnAnOldBrokerNamesItsSetting() throws Exception {
    StockCluster cluster = closeAfterTest(new StockCluster("5.1.4", "5.1.3"));
    cluster.boot(Node.A);
    Deployment orders = deploy(cluster, "orders", Map.of(), Node.A);
    orders.start();
    String[] rewind = {"rewind", "--to=" + Instant.now(), ADMIN, REASON};

    orders.incident(
        "rewind on 5.1.4",
        _ -> {
          orders.operate("pause", REASON);
          orders
              .simple
              .doctor(ADMIN)
              .assertFinding("warning", "cluster", "5.1.4", "useServerSideResetOffset");
          assertThat(orders.simple.command(rewind).stderr())
              .contains("useServerSideResetOffset=true");
          cluster.admin("updateBrokerConfig -c DefaultCluster -k useServerSideResetOffset -v true");
          orders.operate(rewind);
          orders.operate("resume");
        });
  }

  @Test
  void pullModeWorksWithVersion4() throws Exception {
    StockCluster cluster = closeAfterTest(new StockCluster("4.9.7", "no proxy"));
    cluster.bootWithoutProxy(Node.A);
    cluster.admin("updateTopic -c DefaultCluster -t orders");
    cluster.admin("updateSubGroup -c DefaultCluster -g orders-pull");
    ClusterWorker worker = closeAfterTest(new ClusterWorker(cluster, "orders", "pull", Map.of()));
    ClassicProducer producer =
        closeAfterTest(new ClassicProducer(StockCluster.NAME_SERVER, "orders"));
    Load.Group group = new Load.Group("old", false);
    Instant start = Instant.now();
    for (int number = 1; number <= 100; number++) {
      producer.send("plain", "old/" + number, "{}");
    }

    worker.start(ADMIN);
    await().atMost(TIMEOUT).until(() -> worker.applied(group).size() == 100);
    worker.operate("pause", REASON);
    worker.operate("rewind", "--to=" + start.minusSeconds(60), ADMIN, REASON);
    worker.awaitMetric("lanekeeper_backlog{", value -> value == 100);
    worker.operate("resume");
    producer.send("plain", "old/101", "{}");
    await().atMost(TIMEOUT).until(() -> worker.applied(group).size() > 100);

    assertThat(worker.applied(group)).isEqualTo(IntStream.rangeClosed(1, 101).boxed().toList());
    assertThat(worker.command("doctor", "--mode=pull", ADMIN).stdout())
        .contains("version 4.9.7")
        .doesNotContain("not known");
  }

  /** Measures both topics at the same time, so that other work on the machine affects both. */
  @Test
  void secondBrokerAtMostDoublesTheDelayOfABusyGroup() throws Exception {
    StockCluster cluster = closeAfterTest(new StockCluster(CURRENT, CURRENT));
    cluster.boot(Node.A, Node.B);
    Deployment one = deploy(cluster, "one", Map.of(), Node.A);
    Deployment two = deploy(cluster, "two", Map.of(), Node.A, Node.B);
    one.start();
    two.start();
    List<Load.Group> busy = List.of(new Load.Group("busy", false));
    int warmUp = 200;

    Load toOne = one.load(busy, Duration.ofMillis(50));
    Load toTwo = two.load(busy, Duration.ofMillis(50));
    try (toOne;
        toTwo) {
      toTwo.awaitRounds(warmUp + 400);
    }

    for (int mode = 0; mode < one.workers().size(); mode++) {
      ClusterWorker ofOne = one.workers().get(mode);
      ClusterWorker ofTwo = two.workers().get(mode);
      one.awaitApplied(ofOne, toOne, busy);
      two.awaitApplied(ofTwo, toTwo, busy);
      Duration withOne = ofOne.medianDelay(toOne, warmUp);
      Duration withTwo = ofTwo.medianDelay(toTwo, warmUp);
      RESULTS.addDelay(ofOne.mode, withOne, withTwo);
      assertThat(withTwo).as(ofTwo.mode).isLessThanOrEqualTo(withOne.multipliedBy(2));
    }
  }

  private StockCluster twoBrokersAndProxies() throws IOException {
    StockCluster cluster = closeAfterTest(new StockCluster(CURRENT, CURRENT));
    cluster.boot(Node.A, Node.B);
    cluster.start(Node.PROXY_2);
    return cluster;
  }

  private Deployment deploy(
      StockCluster cluster, String topic, Map<String, String> environment, Node... brokers)
      throws IOException {
    Deployment deployment = closeAfterTest(new Deployment(cluster, topic, RESULTS, environment));
    deployment.createTopic(brokers);
    return deployment;
  }

  /** Starts a replay of 15 seconds, and waits for its first confirmed message. */
  private JavaProcess startReplay(StockCluster cluster) throws IOException {
    Path folder = Files.createTempDirectory(cluster.folder(), "replay");
    Path receipts = folder.resolve("receipts");
    JavaProcess replay =
        closeAfterTest(
            new Programs(folder, cluster.endpoints(), "ledger", "unused", Map.of())
                .startReplay(
                    TestLedger.interleaved(30, 5, 1), "--rate=10", "--receipts=" + receipts));
    await().atMost(TIMEOUT).until(() -> Files.exists(receipts) && Files.size(receipts) > 0);
    return replay;
  }

  /** Creates a user with the rights that the manual lists for producers and workers. */
  private static Map<String, String> createUser(StockCluster cluster) {
    String secret = "k" + UUID.randomUUID();
    cluster.admin("createUser -c DefaultCluster -u shop -t Normal -p " + secret);
    grant(cluster, "Pub,Sub,Get");
    return Map.of("LANEKEEPER_ACCESS_KEY", "shop", "LANEKEEPER_SECRET_KEY", secret);
  }

  private static void grant(StockCluster cluster, String actions) {
    cluster.admin(
        "createAcl -c DefaultCluster -s User:shop -d Allow"
            + " -r Topic:orders,Group:orders-simple*,Group:orders-push*,Group:orders-pull* -a "
            + actions);
  }

  private <T extends AutoCloseable> T closeAfterTest(T resource) {
    resources.push(resource);
    return resource;
  }
}
