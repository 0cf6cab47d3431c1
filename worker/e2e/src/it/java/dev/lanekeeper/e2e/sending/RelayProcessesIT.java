package dev.lanekeeper.e2e.sending;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.OnceAndInOrder;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The transactional outbox: an application writes rows, relays send them, a worker applies them.
 */
@ExtendWith(BrokerExtension.class)
class RelayProcessesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int WRITERS = 4;
  private static final String CURRENT_EPOCH = "select coalesce(max(epoch), 0) from outbox_relay";

  @TempDir Path folder = Path.of("");
  private final List<JavaProcess> relays = new ArrayList<>();

  @Test
  void rowsAreAppliedOnceAndInOrderWhileRelaysAreKilledAndSuspended(TestBroker broker)
      throws Exception {
    broker.createTopic("relay", 8);
    broker.createGroup("relay", true);
    Programs programs = new Programs(folder, broker, "relay", "relay");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(30, 30, 13);
    ExecutorService application = Executors.newFixedThreadPool(WRITERS);
    Semaphore permits = new Semaphore(0);

    try (RunningProgram worker = programs.worker(database);
        Database applicationDatabase = Database.open(TestDatabases.settings(database.url()))) {
      JavaProcess active = relay(programs, database);
      awaitClaim(active, database);
      JavaProcess waiting = relay(programs, database);
      awaitLine(waiting, "another relay of topic relay is active; waiting");
      List<Future<?>> writers = new ArrayList<>();
      for (int writer = 0; writer < WRITERS; writer++) {
        int number = writer;
        writers.add(application.submit(() -> write(applicationDatabase, ledger, number, permits)));
      }

      permits.release(ledger.size() / 4);
      awaitSent(database, 20, active);
      active.kill();
      awaitClaim(waiting, database);
      JavaProcess zombie = waiting;
      JavaProcess successor = relay(programs, database);
      awaitLine(successor, "another relay of topic relay is active; waiting");
      permits.release(ledger.size() / 4);
      awaitSent(database, 245, zombie);
      zombie.suspend();
      awaitClaim(successor, database);
      permits.release(ledger.size() / 4);
      awaitSent(database, 470, successor);
      zombie.resume();
      awaitLine(zombie, "another relay of topic relay has taken over");
      successor.kill();
      permits.release(ledger.size());
      awaitClaim(zombie, database);
      for (Future<?> writer : writers) {
        writer.get();
      }
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(300))
          .until(() -> database.applied() >= ledger.size());
      zombie.terminate();
      ProgramResult ended = zombie.await(Duration.ofSeconds(30));
      assertThat(ended.exitCode()).as(ended.stderr()).isZero();
      worker.terminate();
      assertThat(worker.await(Duration.ofSeconds(60)).exitCode()).isZero();
    } finally {
      relays.forEach(JavaProcess::close);
      application.shutdownNow();
    }
    OnceAndInOrder.check(database, ledger);
    assertThat(database.query("select number from outbox where sent_at is null")).isEmpty();
  }

  @Test
  void relaySendsToANormalTopicWithoutAProxy(TestBroker broker) throws Exception {
    assumeTrue(broker instanceof LocalTestBroker, "the relay needs the NameServer's port");
    String name = "relay-normal";
    broker.createNormalTopic(name);
    broker.createGroup(name, true);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(5, 5, 3);
    Jdbi.create(database.url())
        .useTransaction(handle -> {
          ledger.entries().forEach(entry -> write(handle, entry));
          handle.execute("update outbox set topic = ?", name);
        });

    try (ClosedPort noProxy = new ClosedPort();
        JavaProcess relay =
            new Programs(folder, noProxy.address(), name, name, Map.of())
                .startProducerTool(
                    "relay",
                    "--topic=" + name,
                    "--db=" + database.url(),
                    "--name-server=" + broker.nameServer(),
                    "--until-idle=1s");
        RunningProgram worker = new Programs(folder, broker, name, name).worker(database)) {
      ProgramResult ended = relay.await(TIMEOUT);
      assertThat(ended.exitCode()).as(ended.stderr()).isZero();
      await().atMost(TIMEOUT).until(() -> database.applied() >= ledger.size());
    }
    OnceAndInOrder.check(database, ledger);
  }

  /** Writes the rows of this writer's orders, one per transaction, as sql/README.md describes. */
  private static Void write(Database database, TestLedger ledger, int writer, Semaphore permits)
      throws InterruptedException {
    for (TestLedger.Entry entry : ledger.entries()) {
      if (Integer.parseInt(entry.order().substring(2)) % WRITERS == writer) {
        permits.acquire();
        database.jdbi().useTransaction(handle -> write(handle, entry));
      }
    }
    return null;
  }

  private static void write(Handle handle, TestLedger.Entry entry) {
    handle.execute(
        """
        insert into outbox_group
          (topic, message_group, last_sequence)
        values
          ('relay', ?, 0)
        on conflict do nothing
        """,
        entry.order());
    handle.execute(
        """
        update outbox_group
           set last_sequence = last_sequence + 1
         where topic = 'relay'
           and message_group = ?
        """,
        entry.order());
    handle.execute(
        """
        insert into outbox
          (topic, message_group, sequence, source, event_id, type, subject, body)
        select topic, message_group, last_sequence, ?, cast(last_sequence as varchar(20)), ?,
               message_group, ?
          from outbox_group
         where topic = 'relay'
           and message_group = ?
        """,
        "/ledger/orders/" + entry.order(),
        "ledger.transaction.v1",
        body(entry).getBytes(UTF_8),
        entry.order());
  }

  private static String body(TestLedger.Entry entry) {
    String money =
        entry.operation().equals("delete")
            ? ""
            : ",\"txn_id\":\"%s\",\"amount\":\"%d.%02d\",\"currency\":\"EUR\""
                .formatted(entry.transaction(), entry.cents() / 100, entry.cents() % 100);
    return "{\"op\":\"%s\",\"order_id\":\"%s\"%s}"
        .formatted(entry.operation(), entry.order(), money);
  }

  private JavaProcess relay(Programs programs, LedgerDatabase database) {
    JavaProcess relay =
        programs.startProducerTool(
            "relay",
            "--topic",
            "relay",
            "--db",
            database.url(),
            "--lease",
            "3s",
            "--batch",
            "20",
            "--idle-in-transaction-timeout",
            "2s");
    relays.add(relay);
    return relay;
  }

  /** Reads the epoch, because relays on a busy machine also lose their short claims by chance. */
  private static void awaitClaim(JavaProcess relay, LedgerDatabase database) {
    awaitLine(
        relay, () -> "relaying topic relay, epoch " + database.query(CURRENT_EPOCH).getFirst());
  }

  private static void awaitLine(JavaProcess process, String line) {
    awaitLine(process, () -> line);
  }

  private static void awaitLine(JavaProcess process, Supplier<String> line) {
    await()
        .atMost(TIMEOUT)
        .failFast(() -> assertThat(process.isAlive()).as(process::stderr).isTrue())
        .untilAsserted(() -> assertThat(process.stderr()).contains(line.get()));
  }

  private static void awaitSent(LedgerDatabase database, int rows, JavaProcess relay) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> {
          assertThat(relay.isAlive()).as(relay::stderr).isTrue();
          String sent =
              database.query("select count(*) from outbox where sent_at is not null").get(0);
          return Integer.parseInt(sent) > rows;
        });
  }
}
