package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a worker does when its database file or its jar is not what it was. */
@ExtendWith(BrokerExtension.class)
class WorkerFilesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  @TempDir Path folder = Path.of("");

  /** A limit on the size of files fails writes like a full disk, and needs no volume. */
  @Test
  void workerExitsAfterAFullDiskAndTheNextOneAppliesEverything(TestBroker broker) throws Exception {
    Tool limits = Tool.onThePath("prlimit", "util-linux");
    Programs programs = programs(broker, "files-full");
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.H2, folder);
    TestLedger ledger = TestLedger.interleaved(50, 4, 1);

    try (JavaProcess worker = programs.workerProcess(database)) {
      HealthWatch.of(worker).close();
      limits.run(folder, "--pid=" + worker.pid(), "--fsize=100000");
      programs.replay(ledger);

      assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isEqualTo(74);
      assertThat(worker.stderr())
          .contains("error: the H2 database " + folder.resolve("worker.mv.db"), "free space");
    }

    programs.stopAfter(ledger.size() - database.applied(), Fate.APPLIED, programs.worker(database));
    assertThat(database.balances()).isEqualTo(ledger.balances());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void workerExitsAfterItsJarWasOverwritten(boolean isSignalled, TestBroker broker)
      throws Exception {
    Path jar = Files.copy(Jars.worker(), folder.resolve("copy.jar"));
    try (JavaProcess worker =
        programs(broker, "files-jar-" + isSignalled)
            .workerProcess(jar, LedgerDatabase.empty(DatabaseProduct.H2, folder))) {
      HealthWatch.of(worker).close();

      Files.writeString(jar, "another version");
      if (isSignalled) {
        worker.terminate();
      }

      assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isEqualTo(70);
      if (!isSignalled) {
        assertThat(worker.stderr()).contains(jar + " was overwritten");
      }
    }
  }

  private Programs programs(TestBroker broker, String name) {
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    return new Programs(folder, broker, name, name);
  }
}
