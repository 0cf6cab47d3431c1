package dev.lanekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.management.ThreadMXBean;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RestrictedBroker;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.TestNameServers;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests reading the backlog from a broker and detecting a blocked queue. */
@ExtendWith(BrokerExtension.class)
class BacklogIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String NAME = "backlog";
  private static final Duration INVISIBLE = Duration.ofSeconds(30);
  private static final int LARGE_BODY = 2 << 20;

  @TempDir Path folder = Path.of("");
  private final Instant begin = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private long now;
  private Instant updatedAt = begin;

  @Incident("a-queue-is-blocked")
  @Test
  void blockedQueueAndItsRecoveryAreEachLoggedOnce(TestBroker anyBroker) throws Exception {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    broker.createTopic(NAME, 2);
    broker.createGroup(NAME, true);
    Programs programs = new Programs(folder, broker, NAME, NAME);
    programs.replay(
        new TestLedger()
            .add("create", "A", "t1", 1, 100, "wait:go-on")
            .add("add", "A", "t2", 2, 1, "")
            .add("add", "A", "t3", 3, 1, ""));
    BacklogReader reader =
        new BacklogReader(
            TestNameServers.at(broker.nameServer()), NAME, NAME, FilterExpression.SUB_ALL, false);
    BlockedQueues queues =
        new BlockedQueues(
            INVISIBLE,
            this::nanoTime,
            TestEvents.broker(new SimpleMeterRegistry(), NAME, () -> now));
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Logger events = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
    events.addAppender(lines);

    try (RunningProgram worker =
            programs.faultyProcess( // The client's log belongs to the JVM.
                new LedgerDatabase(DatabaseProduct.H2, folder),
                "--name-server",
                broker.nameServer(),
                "--log-format=json",
                "--client-log-dir=" + Files.createFile(folder.resolve("in-the-way")) + "/log");
        HealthWatch health = HealthWatch.of(worker)) {
      await().atMost(TIMEOUT).until(() -> health.metric("lanekeeper_backlog{") == 3);
      assertThat(health.metric("lanekeeper_queues_blocked{")).isZero();
      assertThat(backlog(reader)).isEqualTo(3).isEqualTo(broker.lag(NAME, NAME));

      List<Instant> starts = new ArrayList<>();
      // The watch reads in an outage, too.
      var watch = new BacklogWatch(reader, queues, () -> true, (_, start) -> starts.add(start));
      watch.run();
      assertThat(starts).singleElement().matches(updatedAt::isAfter, "precedes the reading");
      assertThat(watch.figures().backlog()).hasValue(3);
      assertThat(watch.figures().oldest()).hasValueSatisfying(this::assertSentInThisTest);
      assertThat(health.metric("lanekeeper_backlog_oldest_seconds{")).isPositive();
      await()
          .atMost(TIMEOUT)
          .until(() -> health.metric("lanekeeper_unfinished_oldest_seconds") > 0);
      now += INVISIBLE.plusMinutes(3).plusSeconds(1).toNanos();
      queues.update(reader.read().queues());
      queues.update(reader.read().queues());
      assertThat(queues.blocked()).isEqualTo(1);
      Files.createFile(folder.resolve("go-on"));
      await().atMost(TIMEOUT).until(() -> backlog(reader) == 0);
      queues.update(reader.read().queues());
      assertThat(queues.blocked()).isZero();
      await().atMost(TIMEOUT).untilAsserted(() -> assertLogIsJson(worker.stderr()));
      assertThat(worker.stderr())
          .contains("'backlog' is new: it starts at the first of 3 messages");
    } finally {
      events.detachAppender(lines);
    }
    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .filteredOn(line -> line.contains("topic " + NAME)) // Other tests of this JVM log, too.
        .satisfiesExactly(
            begin -> assertThat(begin).startsWith("blocked queue ").contains("3 messages in it"),
            end -> assertThat(end).contains("continues after"));
  }

  @Test
  void groupCreatedAfterItsMessagesStartsAtTheFirstOne(TestBroker anyBroker) throws Exception {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    String name = "start-offset";
    broker.createTopic(name, 2);
    try (Sender sender = new Sender(broker.endpoints(), name)) {
      sender.send("A", 1, "test.v1", "{}");
      sender.send("A", 2, "test.v1", "{}");
    }
    broker.createGroup(name, true);
    NameServers nameServer = TestNameServers.at(broker.nameServer());
    Brokers brokers = new Brokers(nameServer, name);
    Offsets offsets = new Offsets(name, name);
    Brokers.BrokerQuery<OptionalLong> stored =
        (_, _, connection) -> List.of(offsets.stored(connection, 0), offsets.stored(connection, 1));

    assertThat(brokers.request(stored))
        .as("creating a group stores no offset")
        .containsExactly(OptionalLong.empty(), OptionalLong.empty());
    assertThat(new StartOffsets(nameServer, name, name).store(StartFrom.FIRST)).isEqualTo(2);
    assertThat(brokers.request(stored)).containsExactly(OptionalLong.of(0), OptionalLong.of(0));
    assertThat(new StartOffsets(nameServer, name, name).store(StartFrom.FIRST)).isZero();
  }

  @Test
  void waitBeginsWhenTheBrokerStoresAMessageThatPassesTheFilter(TestBroker anyBroker)
      throws Exception {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    String name = "filtered-backlog";
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    NameServers nameServer = TestNameServers.at(broker.nameServer());
    BacklogReader all = new BacklogReader(nameServer, name, name, FilterExpression.SUB_ALL, false);
    BacklogReader tagged =
        new BacklogReader(nameServer, name, name, new FilterExpression("paid || sent"), false);
    var sql = new FilterExpression("amount > 1", FilterExpressionType.SQL92);

    try (Sender sender = new Sender(broker.endpoints(), name)) {
      sender.sendPlain("A", "1", "viewed", "{}");
      await().atMost(TIMEOUT).until(() -> backlog(all) == 1 && waited(all).toMillis() > 500);
      assertThat(waited(all)).isLessThan(Duration.between(begin, Instant.now()));
      assertThat(waited(tagged)).isZero();

      Instant beforeSecond = Instant.now().truncatedTo(ChronoUnit.MILLIS);
      sender.sendPlain("A", "2", "sent", "{}");
      await().atMost(TIMEOUT).until(() -> !waited(tagged).isZero());
      assertThat(waited(tagged))
          .isPositive()
          .isLessThan(Duration.between(beforeSecond, Instant.now()));
    }
    assertThat(
            new BacklogReader(nameServer, name, name, sql, false).read().queues().get(0).waited())
        .isEmpty();
  }

  @Test
  void messageIsDownloadedAgainOnlyAfterAChangeOrAFailure(TestBroker anyBroker) throws Throwable {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    String name = "large-messages";
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    try (Sender sender = new Sender(broker.endpoints(), name);
        FaultProxy way = FaultProxy.forwardingTo(broker.nameServer())) {
      NameServers nameServer = TestNameServers.at(way.endpoints());
      var backlog = new BacklogReader(nameServer, name, name, FilterExpression.SUB_ALL, false);
      QueueContent.Reader contents = QueueContent.reader(nameServer, name, name);
      byte[] noise = new byte[LARGE_BODY];
      new Random(1).nextBytes(noise);
      sender.sendPlain("A", "1", Base64.getEncoder().encodeToString(noise));
      await().atMost(TIMEOUT).until(() -> backlog(backlog) == 1);
      Map<String, List<Long>> first = Map.of(backlog.read().queues().get(0).name(), List.of(0L));
      Executable compare = () -> assertThat(contents.read(first).get(0).bornAt()).containsKey(0L);

      assertThat(downloads(compare)).isTrue();
      assertThat(downloads(compare)).isFalse();
      assertThat(downloads(() -> assertThat(waited(backlog)).isPositive())).isFalse();

      sender.sendPlain("A", "2", "{}");
      await().atMost(TIMEOUT).until(() -> backlog(backlog) == 2);
      assertThat(downloads(compare)).isTrue();

      way.set(FaultProxy.Fault.CUTTING);
      assertThatThrownBy(compare::execute).isInstanceOf(IOException.class);
      way.set(FaultProxy.Fault.NONE);
      assertThat(downloads(compare)).isTrue();
    }
  }

  /** Returns whether a reading needs the memory for a large body. */
  private static boolean downloads(Executable reading) throws Throwable {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    reading.execute();
    return threads.getCurrentThreadAllocatedBytes() - before > LARGE_BODY;
  }

  @ParameterizedTest
  @ValueSource(ints = {RestrictedBroker.READ_INDEX, RestrictedBroker.VIEW_MESSAGE})
  void refusedMessageIsReportedAndStillCounts(int refused, TestBroker anyBroker) throws Exception {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    String name = "refused-" + refused;
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    try (Sender sender = new Sender(broker.endpoints(), name);
        RestrictedBroker restricted = new RestrictedBroker(broker, refused)) {
      NameServers nameServer = TestNameServers.at(restricted.nameServer());
      var reader = new BacklogReader(nameServer, name, name, FilterExpression.SUB_ALL, false);
      sender.sendPlain("A", "1", "{}");
      await().atMost(TIMEOUT).until(() -> backlog(reader) == 1);

      Backlog.Reading reading = reader.read();

      QueueState queue = reading.queues().get(0);
      assertThat(queue.waited()).isEmpty();
      assertThat(reading.timeFailure()).get().asString().contains(queue.name(), "access denied");
      Map<String, List<Long>> first = Map.of(queue.name(), List.of(0L));
      assertThat(QueueContent.reader(nameServer, name, name).read(first).get(0).failure())
          .get()
          .asString()
          .contains("access denied");
    }
  }

  @Test
  void brokerThatRefusesTheOffsetsIsNoEmptyBroker(TestBroker anyBroker) throws Exception {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    String name = "refused-offsets";
    broker.createTopic(name, 1);
    try (var restricted = new RestrictedBroker(broker, RestrictedBroker.GET_OFFSET)) {
      NameServers nameServer = TestNameServers.at(restricted.nameServer());
      var reader = new BacklogReader(nameServer, name, name, FilterExpression.SUB_ALL, false);

      assertThat(reader.read().brokerFailure()).get().asString().contains("access denied");
    }
  }

  @Test
  void deadLettersAreUnknownWhileTheNameServerIsLost(TestBroker anyBroker) {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    String name = "unknown-dead-letters";
    broker.createTopic(name, 1);
    try (FaultProxy way = FaultProxy.forwardingTo(broker.nameServer())) {
      var watch = new DeadLetterWatch(TestNameServers.at(way.endpoints()), name, name, _ -> {});
      watch.run();
      assertThat(watch.count()).hasValue(0);

      way.set(FaultProxy.Fault.CUTTING);
      watch.run();

      assertThat(watch.count()).isEmpty();
    }
  }

  private static Duration waited(BacklogReader reader) throws IOException {
    return reader.read().queues().get(0).waited().orElseThrow();
  }

  @Test
  void unreachableOrInvalidNameServerIsReported(TestBroker broker) throws IOException {
    try (ClosedPort closedPort = new ClosedPort()) {
      assertThatThrownBy(() -> reader(closedPort.address()).read())
          .isInstanceOf(IOException.class)
          .hasMessageContaining("NameServer " + closedPort.address());
    }
    assertThatThrownBy(() -> reader(broker.endpoints()).read()).isInstanceOf(IOException.class);
  }

  /**
   * Asserts that the worker keeps logging JSON although the client's log folder is not writable.
   * Ignores the plain-text warnings that JDK 24 and later print about the client's Netty.
   */
  private static void assertLogIsJson(String log) {
    assertThat(log.lines().filter(line -> !line.isBlank() && !line.startsWith("WARNING: ")))
        .allSatisfy(line -> assertThat(line).startsWith("{\"timestamp\":").endsWith("}"))
        .anySatisfy(line -> assertThat(line).contains("\"event\":\"receiving\""))
        .anySatisfy(line -> assertThat(line).contains("the RocketMQ client writes no log"));
  }

  private long nanoTime() {
    updatedAt = Instant.now();
    return now;
  }

  private void assertSentInThisTest(Instant bornAt) {
    assertThat(bornAt).isBetween(begin, Instant.now());
  }

  private static BacklogReader reader(String nameServer) {
    return new BacklogReader(
        TestNameServers.at(nameServer), NAME, NAME, FilterExpression.SUB_ALL, false);
  }

  private static long backlog(BacklogReader reader) throws IOException {
    List<QueueState> queues = reader.read().queues();
    return queues.stream().mapToLong(QueueState::backlog).sum();
  }
}
