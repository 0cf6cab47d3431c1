package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.ReplicatedDatabase;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two workers receive plain messages while the database fails over to a replica that is behind. The
 * seed decides when replication stops, when the primary dies, and which messages are slow or fail.
 */
@ExtendWith(BrokerExtension.class)
class FailoverIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(150);
  private static final int GROUPS = 12;

  @TempDir Path folder = Path.of("");

  private final Map<String, List<String>> sent = new TreeMap<>();
  private int sentCount;

  /**
   * Every second round uses push mode. In one of three, a worker is killed with the primary. In
   * another, the workers reach the replica before its promotion.
   */
  static Stream<Arguments> rounds() {
    int first = (int) TestOptions.seed(0);
    return IntStream.range(first, first + (TestOptions.isLong() ? 3 : 1))
        .boxed()
        .flatMap(seed ->
            Stream.of(DatabaseProduct.POSTGRESQL, DatabaseProduct.MARIADB)
                .map(product ->
                    Arguments.of(product, seed, seed % 2 == 0 ? "simple" : "push", seed % 3 == 2)));
  }

  @ParameterizedTest
  @MethodSource("rounds")
  void everyMessageIsAppliedOnceAndInOrder(
      DatabaseProduct product, int seed, String mode, boolean killsWorker, TestBroker anyBroker)
      throws Exception {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    String name = "failover-" + product + "-" + seed;
    broker.createTopic(name, 4);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    String[] options = {
      "--handlers-path=" + StepsJar.build(folder),
      "--handler=steps",
      "--dedup-key=key",
      "--mode=" + mode,
      "--name-server=" + broker.nameServer(),
      "--on-lost-commits=rewind"
    };
    Random random = new Random(seed);
    try (ReplicatedDatabase servers = new ReplicatedDatabase(product);
        Sender sender = new Sender(broker.endpoints(), name)) {
      LedgerDatabase database = servers.database();
      database.migrate();
      database.execute(StepsJar.CREATE_DONE);
      try (RunningProgram first = programs.worker(database, options);
          RunningProgram second =
              killsWorker
                  ? programs.workerProcess(database, options)
                  : programs.worker(database, options)) {
        servers.awaitReplicated("worker", 2);
        servers.awaitReplicated("queue_checkpoint", 4);
        send(sender, random, 50 + random.nextInt(200));
        servers.awaitReplicated("done", random.nextInt(sentCount));
        servers.stopReplication();
        int lostAtLeast = sentCount + 30;
        send(sender, random, 60 + random.nextInt(200));
        await().atMost(TIMEOUT).until(() -> applied(database).size() > lostAtLeast);
        send(sender, random, 20 + random.nextInt(60));

        if (second instanceof JavaProcess victim) {
          victim.kill();
        }
        if (seed % 3 == 1) {
          servers.failOverWithoutPromotion();
          send(sender, random, 100);
          first.awaitEvent(TIMEOUT, LogEvent.OUTAGE_BEGAN);
          assertThat(first.count(LogEvent.DATABASE_RESTORED)).as(first::stderr).isZero();
          servers.promote();
        } else {
          servers.failOver();
          send(sender, random, 100);
        }

        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .untilAsserted(() ->
                assertThat(applied(database).size())
                    .as(() -> first.stderr() + second.stderr())
                    .isGreaterThanOrEqualTo(sentCount));
        await().atMost(TIMEOUT).until(() -> broker.lag(name, name) == 0);
        assertThat(
                applied(database).stream()
                    .collect(Collectors.groupingBy(id -> id.substring(0, id.indexOf('-')))))
            .isEqualTo(sent);
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(first.stderr() + second.stderr())
                    .contains("the database has lost commits", "rewound the consumer group"));
        assertThat(database.query("select reason from consumer_pause")).isEmpty();
      }
    }
  }

  private void send(Sender sender, Random random, int count) {
    for (int i = 0; i < count; i++) {
      String group = "g" + random.nextInt(GROUPS);
      String id = group + "-" + sentCount++;
      String steps =
          switch (random.nextInt(50)) {
            case 0 -> "sleep 300";
            case 1 -> "first-attempt throw";
            default -> "sleep 1";
          };
      sender.sendPlain(group, id, steps);
      sent.computeIfAbsent(group, _ -> new ArrayList<>()).add(id);
    }
  }

  private static List<String> applied(LedgerDatabase database) {
    return database.query("select id from done order by number");
  }
}
