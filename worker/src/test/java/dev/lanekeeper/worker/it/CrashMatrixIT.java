package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.CrashCell;
import dev.lanekeeper.testing.CrashTable;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.OnceAndInOrder;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills workers with SIGKILL at exact steps of message processing. */
@ExtendWith(BrokerExtension.class)
class CrashMatrixIT {
  private static final int SIGKILL = 128 + 9;

  /** More cells than cores, because they often wait for leases and idle times. */
  private static final int PARALLELISM = 8;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Allows more attempts than there are crashes, so that no message exhausts its attempts. */
  private static final String[] ARGUMENTS = {
    "--concurrency",
    "1",
    "--invisible-time",
    "10s",
    "--max-attempts",
    "20",
    "--backoff-initial",
    "1ms",
    "--backoff-max",
    "10ms",
    "--receive-batch",
    "1",
    "--defer-after",
    "off"
  };

  @TempDir Path folder = Path.of("");

  /**
   * Each worker receives only one message more than it settles, and leaves only one queue
   * unacknowledged. The next worker therefore receives the messages it needs immediately.
   */
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void crashAtEachStepKeepsMessagesOnceAndInOrder(DatabaseProduct product, TestBroker broker)
      throws Exception {
    assumeThat(product == DatabaseProduct.POSTGRESQL || TestOptions.isLong())
        .as("on MariaDB with -Plong")
        .isTrue();
    String name = "crash-" + product;
    broker.createTopic(name, 16);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    TestLedger slow =
        new TestLedger()
            .add("create", "L", "t1", 1, 100, "pause-once:6000")
            .add("add", "L", "t2", 2, 11, "");
    TestLedger orders = TestLedger.interleaved(8, 6, 12);
    TestLedger poisonous =
        new TestLedger()
            .add("create", "P", "t1", 1, 100, "")
            .add("add", "P", "t2", 2, 13, "fail:20")
            .add("add", "P", "t3", 3, 17, "");

    programs.replay(slow);
    crashAt(programs, database, Step.LEASE_EXTENDED, 1);
    programs.replay(orders.only(entry -> entry.sequence() % 2 == 0));
    crashAt(programs, database, Step.HELD, 2);
    programs.replay(orders.only(entry -> entry.sequence() % 2 == 1));
    crashAt(programs, database, Step.RECEIVED, 1);
    crashAt(programs, database, Step.DECODED, 2);
    crashAt(programs, database, Step.GROUP_LOCKED, 1);
    crashAt(programs, database, Step.ATTEMPT_RECORDED, 1);
    crashAt(programs, database, Step.INBOX_WRITTEN, 1);
    crashAt(programs, database, Step.HANDLER_RAN, 1);
    crashAt(programs, database, Step.COMMITTED, 1);
    crashAt(programs, database, Step.ACKNOWLEDGED, 2);
    crashAt(programs, database, Step.DRAINED, 1);
    programs.replay(poisonous);
    crashAt(programs, database, Step.PARKED, 1);
    programs.drain(database, "20s", ARGUMENTS);
    JavaProcess.Result redrive = programs.dyingRedrive(database, "redriven:1", "P").await(TIMEOUT);
    assertThat(redrive.exitCode()).as(redrive.stderr()).isEqualTo(SIGKILL);
    programs.groups(database, "redrive", "P", "--reason", "mended");

    TestLedger all = new TestLedger();
    List.of(slow, orders, poisonous).forEach(part -> all.entries().addAll(part.entries()));
    OnceAndInOrder.check(database, all);
  }

  /** Without a cautious start, each of these workers dies with whole batches in progress. */
  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void crashesInBatchesAndWhileDeferringKeepMessagesOnceAndInOrder(TestBroker broker)
      throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.MARIADB, folder);
    String[] options = {
      "--mode=pull",
      "--messages-per-transaction=8",
      "--cautious-start=0s",
      "--concurrency=4",
      "--max-attempts=20"
    };
    try (PlainStream stream = new PlainStream(folder, broker, "crash-batches", 1, database)) {
      for (String fault :
          List.of(
              "handler-ran:3", "committed:3", "deferring:1", "deferred:1", "deferred-loaded:1")) {
        IntStream.range(0, 12).forEach(i -> stream.send("order-" + i % 4, "finish"));
        if (fault.startsWith("defer")) {
          stream.send("order-0", "sleep 2000");
        }
        JavaProcess.Result crash = stream.dyingWorker(fault, options).await(TIMEOUT);
        assertThat(crash.exitCode()).as("%s: %s", fault, crash.stderr()).isEqualTo(SIGKILL);
      }
      try (JavaProcess worker = stream.worker(Jars.worker(), options)) {
        await()
            .atMost(TIMEOUT)
            .failFast(() -> !worker.isAlive())
            .until(() -> stream.deferred() == 0);
        stream.awaitApplied();
      }
    }
  }

  private static void crashAt(Programs programs, LedgerDatabase database, Step step, int occurrence)
      throws InterruptedException {
    String fault = step.label() + ":" + occurrence;
    JavaProcess.Result crash = programs.dyingWorker(database, fault, ARGUMENTS).await(TIMEOUT);
    assertThat(crash.exitCode()).as("%s: %s", fault, crash.stderr()).isEqualTo(SIGKILL);
  }

  /** Writes its results to {@code worker/target/crash-matrix.md}. */
  @Test
  @Tag("long")
  @ResourceLock(Resources.GLOBAL) // Its cells need the whole machine.
  void crashIsSurvivedAtEveryStepInEveryModeAndEngine(TestBroker broker) throws Exception {
    Map<CrashCell, String> results = new LinkedHashMap<>();
    Map<String, String> failures = new TreeMap<>();
    ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM);
    try {
      Map<CrashCell, Future<CrashCell.Result>> running = new LinkedHashMap<>();
      for (CrashCell cell : CrashTable.cells()) {
        Path ownFolder = Files.createDirectory(folder.resolve(cell.toString()));
        running.put(cell, threads.submit(() -> cell.run(ownFolder, broker)));
      }
      for (Map.Entry<CrashCell, Future<CrashCell.Result>> entry : running.entrySet()) {
        results.put(entry.getKey(), describe(entry.getKey(), entry.getValue(), failures));
      }
    } finally {
      threads.shutdownNow();
    }
    CrashTable.write(
        Path.of(System.getProperty("basedir", "."), "target", "crash-matrix.md"), results);
    assertThat(failures).isEmpty();
  }

  private static String describe(
      CrashCell cell, Future<CrashCell.Result> future, Map<String, String> failures)
      throws InterruptedException {
    try {
      CrashCell.Result result = future.get();
      return "%d + %d, %d".formatted(result.before(), result.after(), result.repeated());
    } catch (ExecutionException failure) {
      failures.put(cell.toString(), String.valueOf(failure.getCause()));
      return "**failed**";
    }
  }
}
