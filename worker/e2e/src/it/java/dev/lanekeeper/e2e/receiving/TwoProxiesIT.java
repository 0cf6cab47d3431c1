package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.FaultProxy.Fault;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A worker and its relay reach RocketMQ through two proxies that fail. Runs first because it waits
 * a long time.
 */
@Order(1)
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class TwoProxiesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** CI runs other tests on the same processors. */
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(TestOptions.isLong() ? 35 : 60);

  private static final AtomicInteger TOPICS = new AtomicInteger();

  private final String name = "two-proxies-" + TOPICS.incrementAndGet();
  private final List<String> sent = new ArrayList<>();
  private final Path folder;
  private final LedgerDatabase database;
  @AutoClose private final FaultProxy first;
  @AutoClose private final FaultProxy second;
  @AutoClose private final Sender sender;

  TwoProxiesIT(TestBroker broker, @TempDir Path folder) throws Exception {
    broker.createTopic(name, 4);
    broker.createTopic(name + "-out", 1);
    broker.createGroup(name, true);
    this.folder = folder;
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.first = FaultProxy.forwardingTo(broker.endpoints());
    this.second = FaultProxy.forwardingTo(broker.endpoints());
    this.sender = new Sender(broker.endpoints(), name);
    database.execute("create table done (number serial, id text)");
  }

  /** A stalled proxy hangs, and one that loses requests stands for a machine that has died. */
  static Stream<Arguments> silentProxies() {
    return Stream.of(Fault.STALLED, Fault.LOSING_REQUESTS)
        .limit(TestOptions.isLong() ? 2 : 1)
        .flatMap(fault -> Stream.of("simple", "push").map(mode -> Arguments.of(mode, fault)));
  }

  @ParameterizedTest
  @MethodSource("silentProxies")
  void workerAvoidsASilentProxyAtItsStartAndLater(String mode, Fault fault) throws Exception {
    second.set(fault);
    try (RunningProgram worker = worker(mode)) {
      send();
      awaitAppliedAndRelayed(worker, TIMEOUT);

      second.set(Fault.NONE);
      first.set(fault);
      send();

      awaitAppliedAndRelayed(worker, FAILOVER_TIME);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void workerContinuesSoonAfterThreeMinutesOfRefusedConnections(String mode) throws Exception {
    try (RunningProgram worker = worker(mode)) {
      send();
      awaitAppliedAndRelayed(worker, TIMEOUT);
      first.set(Fault.REFUSING);
      second.set(Fault.REFUSING);
      await().during(Duration.ofMinutes(3)).atMost(Duration.ofMinutes(4)).until(worker::isAlive);
      send();

      first.set(Fault.NONE);
      second.set(Fault.NONE);

      awaitAppliedAndRelayed(worker, Duration.ofSeconds(15));
    }
  }

  private RunningProgram worker(String mode) {
    return new Programs(folder, first.endpoints() + ";" + second.endpoints(), name, name, Map.of())
        .worker(
            database,
            "--mode=" + mode,
            "--handler=src/test/resources/handlers/Forward.java",
            "--dedup-key=key");
  }

  private void send() {
    String id = "event-" + sent.size();
    sent.add(id);
    sender.sendPlain("order", id, "{}");
  }

  private void awaitAppliedAndRelayed(RunningProgram worker, Duration limit) {
    await()
        .atMost(limit)
        .failFast(() -> assertThat(worker.isAlive()).as(worker::stderr).isTrue())
        .untilAsserted(() -> {
          assertThat(database.query("select id from done order by number"))
              .as(worker::stderr)
              .isEqualTo(sent);
          assertThat(database.query("select sent_at from outbox where sent_at is not null"))
              .as(worker::stderr)
              .hasSameSizeAs(sent);
        });
  }
}
