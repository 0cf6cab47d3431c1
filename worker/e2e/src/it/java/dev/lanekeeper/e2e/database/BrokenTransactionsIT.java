package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The packaged worker runs a handler jar whose transactions cannot commit as a whole. */
@ExtendWith(BrokerExtension.class)
class BrokenTransactionsIT {
  @TempDir Path folder = Path.of("");

  @Test
  void caughtDuplicateKeyOnPostgresLosesNoMessageOfASharedTransaction(TestBroker broker)
      throws Exception {
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);

    String log =
        run(
            broker,
            database,
            Map.of("caught", "catch sql " + StepsJar.DUPLICATE),
            "--messages-per-transaction",
            "8");

    assertThat(database.query("select event_id from held_message")).containsExactly("caught");
    assertThat(log).contains("duplicate key", "savepoint");
  }

  @Test
  void proceduresOnMariaDbParkOnlyTheirOwnGroups(TestBroker broker) throws Exception {
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.MARIADB, folder);
    Map<String, String> steps =
        Map.of(
            "rollback",
            "sql call rolls_back()",
            "half",
            "sql call starts_and_fails()",
            "commit",
            "handle commit()\nthrow");

    String log =
        run(
            broker,
            database,
            steps,
            "--schema",
            "broken_transactions",
            "--backed-up-together",
            "--concurrency",
            "1");

    assertThat(
            database.query("select event_id || ' ' || why from broken_transactions.held_message"))
        .containsExactlyInAnyOrder("rollback attempts", "half partly applied", "commit attempts");
    assertThat(database.query("select id from done where id not like 'ok%'"))
        .containsExactly("half");
    assertThat(log).contains("may be partly applied");
  }

  /** Runs these messages next to seven healthy ones, which must be applied. Returns the log. */
  private String run(
      TestBroker broker, LedgerDatabase database, Map<String, String> steps, String... options)
      throws Exception {
    String name = "broken-" + database.product();
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    StepsJar.createTables(database.product(), Jdbi.create(database.url()));
    List<String> healthy = IntStream.range(0, 7).mapToObj(i -> "ok" + i).toList();
    try (Sender sender = new Sender(broker.endpoints(), name)) {
      healthy.forEach(id -> sender.sendPlain(id, id, "finish"));
      steps.forEach((id, body) -> sender.sendPlain("the-" + id, id, body));
    }
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        List.of("--handlers-path", StepsJar.build(folder).toString(), "--handler", "steps"));
    arguments.addAll(List.of("--dedup-key", "key", "--max-attempts", "2", "--until-idle", "3s"));
    Programs programs = new Programs(folder, broker, name, name);

    ProgramResult result =
        programs.drain(programs.worker(database, arguments.toArray(String[]::new)));

    assertThat(database.query("select id from done where part = 2"))
        .containsExactlyInAnyOrderElementsOf(healthy);
    return result.stderr();
  }
}
