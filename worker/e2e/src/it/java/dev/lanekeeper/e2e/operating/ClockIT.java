package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker whose clock jumps (libfaketime), while the database's and the broker's do not. */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class ClockIT {
  /** Where Debian and Ubuntu install the library. */
  private static final Path LIBRARY =
      Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"+3600", "-3600"})
  void jumpOfAnHourChangesNoWaitLeaseGapOrRetention(String jump, TestBroker broker)
      throws Exception {
    Assumptions.assumeTrue(Files.exists(LIBRARY), "install the package faketime");
    String library = LIBRARY.toString();
    String name = "clock" + (jump.startsWith("+") ? "-on" : "-back");
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger =
        new TestLedger()
            .add("create", "retry", "t1", 1, 100, "fail:1")
            .add("create", "lease", "t1", 1, 100, "pause:14000")
            .add("create", "gap", "t1", 1, 100, "")
            .add("add", "gap", "t3", 3, 100, "");
    programs.replay(ledger);
    Path clock = folder.resolve("clock");
    setClockOffset(clock, "+0");
    Map<String, String> environment =
        Map.of(
            "LD_PRELOAD", library,
            "FAKETIME_TIMESTAMP_FILE", clock.toString(),
            "FAKETIME_NO_CACHE", "1",
            "FAKETIME_DONT_FAKE_MONOTONIC", "1",
            "FAKETIME_FORCE_MONOTONIC_FIX", "0");
    try (JavaProcess worker =
        programs.faultyProcess(
            environment, database, "--invisible-time", "10s", "--backoff-initial", "6s")) {
      await()
          .atMost(Duration.ofMinutes(3)) // With faketime, a JVM starts slowly.
          .until(() ->
              !database.query("select 1 from attempt where last_error is not null").isEmpty());
      setClockOffset(clock, jump);
      await().atMost(Duration.ofSeconds(15)).until(() -> database.commits().containsKey("retry"));
      await().atMost(Duration.ofSeconds(30)).until(() -> database.commits().containsKey("lease"));
      worker.terminate();
      assertThat(worker.await(Duration.ofSeconds(40)).exitCode()).as(worker.stderr()).isZero();
    }
    assertThat(database.query("select message_group || ' ' || attempts from inbox order by 1"))
        .containsExactly("gap 1", "lease 1", "retry 2");
    assertThat(database.query("select state from message_group where name = 'gap'"))
        .containsExactly("waiting");
    assertThat(
            database.query(
                "select event_id from inbox where abs(extract(epoch from now() - settled_at)) > 600"))
        .isEmpty();

    // Purging also uses the database clock, whether the worker's clock is ahead or behind.
    database.execute(
        "update inbox set settled_at = settled_at - interval '40 minutes'"
            + " where message_group = 'lease'");
    // The stopped worker still holds the purge turn, so expire it.
    database.execute("update purge_turn set taken_at = taken_at - interval '2 minutes'");
    programs.drain(
        programs.faultyProcess(
            environment,
            database,
            "--inbox-retention",
            "30m",
            "--redelivery-horizon",
            "10m",
            "--until-idle",
            "2s"));
    assertThat(database.query("select message_group from inbox order by 1"))
        .containsExactly("gap", "retry");
  }

  private static void setClockOffset(Path clock, String offset) throws IOException {
    Files.writeString(clock, offset + "\n");
  }
}
