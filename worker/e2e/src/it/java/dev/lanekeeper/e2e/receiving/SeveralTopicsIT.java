package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.steps.ArrivalsHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.InProcessWorker;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Packaged workers receive two topics with one consumer group. Both topics have the same message
 * groups and event ids, but their own handlers, rules and filters.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class SeveralTopicsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int GROUPS = 8;

  private final TestBroker broker;
  private final Path folder;

  SeveralTopicsIT(TestBroker broker, @TempDir Path folder) {
    this.broker = broker;
    this.folder = folder;
  }

  @ParameterizedTest
  @CsvSource({"simple, MARIADB", "push, POSTGRESQL", "pull, POSTGRESQL"})
  void topicIsAddedInARollingUpdate(String mode, DatabaseProduct product) throws Exception {
    Shop shop = new Shop("topics-" + mode, mode, product);
    try (Sender orders = new Sender(broker.endpoints(), shop.orders);
        Sender bills = new Sender(broker.endpoints(), shop.bills);
        JavaProcess old = shop.processForOrders()) {
      send(orders, 1, 3);
      send(bills, 1, 3);
      shop.awaitApplied(3, 0);

      try (RunningProgram updated = shop.worker();
          HealthWatch health = HealthWatch.of(updated)) {
        send(orders, 1, 5);
        send(bills, 2, 5);
        shop.awaitApplied(5, 4);

        old.kill();
        send(bills, 6, 6);
        shop.awaitApplied(5, 5);
        String applied =
            "lanekeeper_messages_total{consumer_group=\"%s\",fate=\"applied\",topic=\"%s\"}";
        await()
            .atMost(TIMEOUT)
            .until(() -> health.metric(applied.formatted(shop.group, shop.bills)) == 5 * GROUPS);
        assertThat(health.isReady()).isTrue();
      }
    }
    for (int group = 0; group < GROUPS; group++) {
      assertThat(
              shop.database.query(
                  "select id from done where part = 1 and message_group = 'g%d' order by number"
                      .formatted(group)))
          .containsExactly("1", "2", "3", "4", "5");
      String prefix = "g" + group + "-";
      assertThat(shop.database.query("select id from arrival order by number"))
          .filteredOn(id -> id.startsWith(prefix))
          .containsExactlyElementsOf(
              IntStream.of(1, 2, 4, 5, 6).mapToObj(number -> prefix + number).toList());
    }
  }

  @Test
  void doctorChecksEachTopicAndItsFilter() throws IOException {
    Shop shop = new Shop("topics-doctor", "simple", DatabaseProduct.POSTGRESQL);

    DoctorReport report = DoctorReport.of("--config", shop.settings.toString());

    assertThat(report.exitCode()).as(report.text()).isZero();
    assertThat(report.text())
        .contains(
            shop.orders + ": '" + shop.orders + "' is FIFO",
            shop.bills + ": '" + shop.bills + "' is FIFO",
            shop.orders + ": steps",
            shop.bills + ": arrivals");
    report.assertFinding("ok", "SQL filter", shop.bills + ": the brokers allow it");
  }

  @Test
  void restoreIsDetectedAndRewoundInEachTopic() throws Exception {
    Shop shop = new Shop("topics-restore", "pull", DatabaseProduct.POSTGRESQL);
    Files.writeString(
        shop.settings, Files.readString(shop.settings).replaceAll("(?m)^.*sql-filter.*$", ""));
    try (Sender orders = new Sender(broker.endpoints(), shop.orders);
        Sender bills = new Sender(broker.endpoints(), shop.bills);
        RunningProgram worker = shop.worker()) {
      send(orders, 1, 1);
      send(bills, 1, 1);
      shop.awaitApplied(1, 1);
      await()
          .atMost(TIMEOUT)
          .until(
              () -> shop.database.query("select distinct topic from queue_checkpoint").size() == 2);
      shop.run("pause", "--reason", "backup");
      List<String> tables =
          shop.database.query(
              "select table_name from information_schema.tables where table_schema = 'public'"
                  + " and table_name not in ('worker', 'consumer_pause', 'operator_action')");
      shop.database.execute("create schema backup");
      shop.inOneTransaction(tables, "create table backup.%1$s as select * from %1$s");
      shop.run("resume");
      send(orders, 2, 3);
      send(bills, 2, 2);
      shop.awaitApplied(3, 2);

      shop.run("pause", "--reason", "restore");
      shop.inOneTransaction(
          tables,
          "delete from %1$s; insert into %1$s overriding system value select * from backup.%1$s");
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(shop.run("status", "--output", "json"))
                  .contains(
                      "\"lost_commits\":[{\"topic\":\"" + shop.orders,
                      "\"lost_commits\":[{\"topic\":\"" + shop.bills));

      assertThat(shop.run("rewind", "--to-restore", "--reason", "restore"))
          .contains(shop.orders, shop.bills);
      shop.run("resume");
      shop.awaitApplied(3, 2);
      assertThat(worker.isAlive()).isTrue();
    }
  }

  @Test
  void embeddedDatabaseHasALedgerForEachTopic() throws Exception {
    String group = "topics-embedded";
    TestLedger ledger = TestLedger.interleaved(2, 3, 1);
    List<String> topics = List.of(group + "-east", group + "-west");
    broker.createGroup(group, true);
    for (String topic : topics) {
      broker.createTopic(topic, 2);
      new Programs(folder, broker, topic, group).replay(ledger);
    }
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    Programs programs = new Programs(folder, broker, String.join(",", topics), group);

    ProgramResult run = programs.drain(database, "1s", "--mode=pull");

    assertThat(run.stdout()).contains("\"applied\":" + 2 * ledger.size());
    assertThat(programs.operate(database, "orders").stdout().lines().skip(1))
        .hasSize(4)
        .filteredOn(line -> line.endsWith(topics.get(1)))
        .hasSize(2);
  }

  private static void send(Sender sender, int first, int last) {
    for (int sequence = first; sequence <= last; sequence++) {
      for (int group = 0; group < GROUPS; group++) {
        sender.sendSequenced("g" + group, "g" + group + "-" + sequence, sequence, "finish");
      }
    }
  }

  /** A consumer group with its topics, database and settings file. */
  private final class Shop {
    final String group;
    final String orders;
    final String bills;
    final LedgerDatabase database;
    final Path settings = folder.resolve("worker.properties");

    Shop(String group, String mode, DatabaseProduct product) throws IOException {
      this.group = group;
      this.orders = group + "-orders";
      this.bills = group + "-bills";
      this.database = new LedgerDatabase(product, folder);
      broker.createTopic(orders, 4);
      broker.createTopic(bills, 4);
      broker.createGroup(group, true);
      database.execute(StepsJar.CREATE_DONE);
      database.execute(ArrivalsHandler.CREATE_TABLE);
      Path arrivals = Files.createDirectory(folder.resolve("arrivals"));
      Files.write(
          settings,
          List.of(
              "db=" + database.url(),
              "endpoints=" + broker.endpoints(),
              "name-server=" + broker.nameServer(),
              "mode=" + mode,
              "group=" + group,
              "topic=" + bills + "," + orders,
              "concurrency=4",
              "session-time-zone=UTC",
              "http-port=0",
              "handlers-path="
                  + StepsJar.build(folder)
                  + ","
                  + StepsJar.build(arrivals, ArrivalsHandler.class),
              "handler=steps",
              "topics." + bills + ".handler=arrivals",
              "topics." + bills + ".dedup-key=key",
              "topics." + bills + ".sequence-rule=none",
              "topics." + bills + ".sql-filter=sequence NOT IN ('3', '9')"));
    }

    RunningProgram worker() {
      return InProcessWorker.start(List.of("run", "--config=" + settings));
    }

    JavaProcess processForOrders() {
      return JavaProcess.start(
          folder,
          Map.of(),
          List.of(
              "-jar",
              Jars.worker().toString(),
              "run",
              "--config=" + settings,
              "--topic=" + orders));
    }

    /** Runs an operator's command without {@code --topic}, and returns its output. */
    String run(String... command) {
      List<String> arguments = new ArrayList<>(List.of(command));
      arguments.addAll(List.of("--db", database.url(), "--group", group));
      if (command[0].equals("rewind")) {
        arguments.addAll(List.of("--name-server", broker.nameServer()));
      }
      ProgramResult result = InProcessCommands.worker(arguments);
      assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isZero();
      return result.stdout();
    }

    void inOneTransaction(List<String> tables, String statement) {
      database.execute(
          "set local session_replication_role = replica; "
              + String.join("; ", tables.stream().map(statement::formatted).toList()));
    }

    /** Waits until each message group has these numbers of applied messages. */
    void awaitApplied(int ofOrders, int ofBills) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> {
            assertThat(database.query("select id from done where part = 1"))
                .hasSize(ofOrders * GROUPS);
            assertThat(database.query("select id from arrival")).hasSize(ofBills * GROUPS);
          });
    }
  }
}
