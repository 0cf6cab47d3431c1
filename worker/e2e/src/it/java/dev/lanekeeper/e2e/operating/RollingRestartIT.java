package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.SteadyLoad;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two workers under load that are replaced one after the other, as in a rollout. */
@ExtendWith(BrokerExtension.class)
@Tag("long")
@Isolated("it measures times")
class RollingRestartIT {
  private static final int ORDERS = 40;
  private static final int BASELINE_MESSAGES = 75;

  /**
   * The documented limit of one long poll assumes a machine that is not busy starting processes. A
   * lease that was not released would cause a delay of 30 s.
   */
  private static final Duration MAX_EXTRA_DELAY = Duration.ofSeconds(10);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder = Path.of("");

  /** No message waits for a stopped worker's lease. */
  @Incident("versions-differ")
  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void rollingRestartDelaysNoMessage(String mode, TestBroker broker) throws Exception {
    String name = "rolling-" + mode;
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);

    try (SteadyLoad load = SteadyLoad.start(broker.endpoints(), name, ORDERS)) {
      JavaProcess first = startReadyWorker(programs, database, mode);
      JavaProcess second = startReadyWorker(programs, database, mode);
      int begin = load.sent();
      await().atMost(TIMEOUT).until(() -> load.sent() >= begin + BASELINE_MESSAGES);
      int restart = load.sent();

      JavaProcess third = startReadyWorker(programs, database, mode);
      stop(first);
      int sentUntilStop = load.sent();
      JavaProcess fourth = startReadyWorker(programs, database, mode);
      // The limit is for one stop. A returned message that met the next stop would wait again.
      await().atMost(TIMEOUT).until(() -> load.isSettled(sentUntilStop, database));
      stop(second);
      int sentUntilSecondStop = load.sent();
      JavaProcess fifth = startReadyWorker(programs, database, mode);
      await().atMost(TIMEOUT).until(() -> load.isSettled(sentUntilSecondStop, database));

      stop(third);
      stop(fourth);
      int end = load.sent();
      await().atMost(TIMEOUT).until(() -> load.sent() >= end + BASELINE_MESSAGES);
      load.stop();

      await().atMost(TIMEOUT).until(() -> database.applied() == load.sent());
      stop(fifth);
      List<Duration> delays = load.delays(database);
      Duration baseline = longest(delays.subList(begin, restart));
      Duration longest = longest(delays.subList(restart, sentUntilSecondStop));
      System.out.printf(
          "%s mode, longest delay: %s without a restart, %s with them%n", mode, baseline, longest);
      assertThat(longest).isLessThan(baseline.plus(MAX_EXTRA_DELAY));
      assertThat(longest(delays.subList(sentUntilSecondStop, delays.size())))
          .as("with two stops in a row")
          .isLessThan(baseline.plus(MAX_EXTRA_DELAY.multipliedBy(2)));
      assertThat(database.commits())
          .hasSize(ORDERS)
          .allSatisfy(
              (_, sequences) -> assertThat(sequences).isEqualTo(expectedSequences(sequences)));
    }
  }

  private static JavaProcess startReadyWorker(
      Programs programs, LedgerDatabase database, String mode) {
    JavaProcess worker =
        programs.faultyProcess(database, "--mode", mode, "--invisible-time", "30s");
    try (HealthWatch health = HealthWatch.of(worker)) {
      await().atMost(TIMEOUT).until(health::isReady);
    }
    return worker;
  }

  private static void stop(JavaProcess worker) throws InterruptedException {
    worker.terminate();
    ProgramResult result = worker.await(TIMEOUT);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
  }

  private static Duration longest(List<Duration> delays) {
    return delays.stream().max(Duration::compareTo).orElseThrow();
  }

  private static List<Long> expectedSequences(List<Long> sequences) {
    return LongStream.rangeClosed(1, sequences.size()).boxed().toList();
  }
}
