package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PgBouncer;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The packaged programs share PgBouncer's sessions with an application that has equal table names.
 */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class PoolerIT {
  private static final String NAME = "pooler";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MESSAGES = 40;

  /** The handler writes to the application's table {@code worker}, and to Lanekeeper's outbox. */
  private static final String STEPS =
      """
      sql insert into worker (name) values ('%1$d')
      sql insert into outbox (topic, message_group, sequence, source, event_id, type, body) \
      values ('pooler-out', 'g', %1$d, '/shop', '%1$d', 'done', '{}')
      finish\
      """;

  @TempDir Path folder = Path.of("");

  @Test
  void programsWorkInTransactionModeAndLeaveNothingBehind(TestBroker broker) throws Exception {
    broker.createTopic(NAME, 2);
    broker.createTopic("pooler-out", 1);
    broker.createGroup(NAME, true);
    LedgerDatabase direct = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    createApplicationTables(Jdbi.create(direct.url()));
    List<String> ids = IntStream.rangeClosed(1, MESSAGES).mapToObj(Integer::toString).toList();
    try (Sender sender = new Sender(broker.endpoints(), NAME)) {
      ids.forEach(id -> sender.sendPlain("g", id, STEPS.formatted(Integer.parseInt(id))));
    }
    Programs programs = new Programs(folder, broker, NAME, NAME);
    String[] options = {
      "--schema=own",
      "--handlers-path=" + StepsJar.build(folder),
      "--handler=steps",
      "--dedup-key=key",
      "--until-idle=3s"
    };

    try (PgBouncer pooler = PgBouncer.start(folder, direct.url(), "transaction", 4)) {
      LedgerDatabase pooled = direct.through(pooler);
      try (RunningProgram first = programs.worker(pooled, options);
          RunningProgram second = programs.worker(pooled, options)) {
        assertThat(programs.drain(first).stderr() + programs.drain(second).stderr())
            .doesNotContain("ERROR", "does not exist");
      }
      assertThat(direct.query("select name from worker order by number")).isEqualTo(ids);

      try (JavaProcess relay =
          programs.startProducerTool(
              "relay", "--topic=pooler-out", "--schema=own", "--db", pooled.url())) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(direct.query("select count(sent_at) from own.outbox"))
                    .as(relay.stderr())
                    .containsExactly(Integer.toString(MESSAGES)));
      }
      for (String command :
          List.of(
              "doctor --handler=ledger --dedup-key=key --endpoints " + broker.endpoints(),
              "status",
              "groups pause g --reason test",
              "groups list",
              "groups show g",
              "dead-letters list")) {
        ProgramResult result = programs.operate(pooled, (command + " --schema=own").split(" "));
        assertThat(result.exitCode()).as("%s: %s", command, result).isZero();
        assertThat(result.stdout()).doesNotContain("the check failed");
      }
      assertThat(pooler.leftBehind()).isEmpty();
    }
  }

  /** Takes the name of each of Lanekeeper's tables, so that an unqualified statement fails. */
  private static void createApplicationTables(Jdbi application) {
    StepsJar.createTables(DatabaseProduct.POSTGRESQL, application);
    try (Database migrated = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      String names =
          "select tablename from pg_tables where schemaname = 'public' and tablename <> 'outbox'";
      for (String table : TestDatabases.query(migrated.reading(), names)) {
        application.useHandle(
            handle -> handle.execute("create table " + table + " (number serial, name text)"));
      }
    }
  }
}
