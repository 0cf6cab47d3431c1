package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PostgreSQL ends the session, as in a crash or shutdown, when the worker first reads a table. */
@ExtendWith(BrokerExtension.class)
class DatabaseCrashAtStartIT {

  @ParameterizedTest
  @ValueSource(strings = {"lanekeeper_schema_history", "consumer_rule", "deferred_message"})
  void workerReportsAnUnavailableDatabase(String table, TestBroker broker, @TempDir Path folder) {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute(
        "create function crash() returns boolean stable language sql as 'select pg_terminate_backend(pg_backend_pid()) and pg_sleep(9) is null'");
    database.execute("alter table " + table + " rename to hidden");
    database.execute("create view " + table + " as select * from hidden where crash()");

    ProgramResult result =
        InProcessCommands.worker(
            List.of(
                "run",
                "--db",
                database.url(),
                "--endpoints",
                broker.endpoints(),
                "--preflight=off",
                "--http-port=0"));

    assertThat(result.exitCode()).as(result.stderr()).isEqualTo(69);
    assertThat(result.stderr()).contains("terminating connection").doesNotContain("internal");
  }
}
