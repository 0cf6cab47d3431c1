package dev.lanekeeper.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs workers through faults, and compares the handler's table with a simple {@link Model}. CI has
 * each fault, mode and database at least once, the release check each fault in simple and in push
 * mode, and the long tier all combinations.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class FaultTableIT {
  /** Seed, mode, database, handler, topics, and the faults in their order. */
  private static final String TABLE =
      """
       2  simple  POSTGRESQL  BATCH   1  LOSE_COMMIT_REPLIES DELIVER_UNORDERED PAUSE_GROUP LOSE_ACKNOWLEDGEMENTS \
                                         KILL_WORKER REPAIR KILL_BROKER RESTART_BROKER
       3  push    MARIADB     SINGLE  1  RESTORE_DATABASE KILL_DATABASE LOSE_COMMIT_REPLIES DELIVER_UNORDERED
       4  pull    POSTGRESQL  BATCH   2  BLOCK_HANDLER TRUNCATE_BROKER SUSPECT_WORKER RESTORE_DATABASE \
                                         FREEZE_IN_TRANSACTION
       6  simple  MARIADB     SINGLE  1  REPAIR EXHAUST_POOL BAD_RELEASE_ON_ONE BAD_RELEASE_ON_BOTH BROKEN_RUN
       7  simple  POSTGRESQL  SINGLE  1  CRASH_AFTER_LEASE_EXTENSION CRASH_AFTER_RECEIVE CRASH_WHILE_RECOVERING \
                                         CRASH_AFTER_HANDLER CRASH_AFTER_ACKNOWLEDGEMENT CRASH_WHILE_DRAINING
       8  simple  H2          SINGLE  1  CRASH_AFTER_COMMIT CRASH_AFTER_HOLDING CRASH_AFTER_PARKING
       9  push    MARIADB     SHARED  2  CRASH_AFTER_HANDLER CRASH_AFTER_COMMIT CRASH_WHILE_DEFERRING \
                                         KILL_IN_TRANSACTION
      11  push    POSTGRESQL  SINGLE  1  CRASH_BEFORE_HANDLER KILL_IN_TRANSACTION RESTART_WORKER PAUSE_CONSUMER \
                                         LOSE_RECEIVE_RESPONSE SILENCE_DATABASE_FOR_ONE
      12  simple  MARIADB     SHARED  1  FREEZE_IN_TRANSACTION KILL_IN_TRANSACTION FREEZE_WORKER
      13  push    MYSQL       EFFECT  1  CRASH_AFTER_CALL CRASH_WHILE_REDRIVING FATAL_MESSAGE
      14  simple  MYSQL       EFFECT  1  CRASH_BEFORE_CALL CRASH_AFTER_CALL FATAL_MESSAGE_ALONE
      16  simple  POSTGRESQL  SINGLE  1  KILL_RELAY SILENCE_PROXY_FOR_RELAY LOSE_RECEIVE_RESPONSE \
                                         SILENCE_DATABASE_FOR_ONE
      """;

  @TempDir Path folder = Path.of("");

  private static Scenario parse(String row) {
    String[] cells = row.strip().split(" +");
    Setup setup =
        new Setup(
            cells[1],
            Setup.Database.valueOf(cells[2]),
            Setup.Handler.valueOf(cells[3]),
            Integer.parseInt(cells[4]));
    return Scenario.draw(
        Long.parseLong(cells[0]), setup, Stream.of(cells).skip(5).map(Fault::valueOf).toList());
  }

  /**
   * Returns the selected rows of the table, or the one in {@code -Dtest.row}. The release check
   * leaves the table to CI.
   */
  static Stream<Scenario> rows() {
    return System.getProperty(
            "test.row", TestOptions.tier() == TestOptions.Tier.RELEASE ? "" : TABLE)
        .lines()
        .map(FaultTableIT::parse)
        .filter(row -> row.setup().isSelected());
  }

  static Stream<Scenario> longRows() {
    long seed = TestOptions.seed(1);
    return TestOptions.tier() == TestOptions.Tier.RELEASE
        ? Stream.of("simple", "push")
            .flatMap(mode -> Scenario.drawEachFaultOnce(seed, mode).stream())
            .filter(row -> row.setup().isSelected())
        : Setup.all(seed).stream()
            .map(setup -> Scenario.draw(nextSeed(seed + setup.toString().hashCode()), setup));
  }

  private static long nextSeed(long seed) {
    return new SplittableRandom(seed).nextInt(1 << 30);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void releaseCheckHasEachFaultOnceAndEveryDatabase(String mode) {
    List<Scenario> rows = Scenario.drawEachFaultOnce(TestOptions.seed(1), mode);

    assertThat(rows).flatMap(Scenario::faults).containsExactlyInAnyOrder(Fault.values());
    assertThat(rows).map(row -> row.setup().database()).contains(Setup.Database.values());
  }

  @Test
  void tableHasEveryFaultStepModeAndDatabase() {
    List<Scenario> rows = TABLE.lines().map(FaultTableIT::parse).toList();
    assertThat(rows)
        .flatMap(Scenario::faults)
        .contains(Fault.values())
        .flatMap(Fault::steps)
        .contains(Step.values());
    assertThat(rows)
        .map(row -> row.setup().mode())
        .contains("simple", "push")
        .containsOnlyOnce("pull");
    assertThat(rows).map(row -> row.setup().database()).contains(Setup.Database.values());
    assertThat(rows).map(row -> row.setup().handler()).contains(Setup.Handler.values());
  }

  @Incident("a-worker-is-down")
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("rows")
  void rowKeepsTheGuarantees(Scenario row, TestBroker broker) {
    try {
      Path files = Files.createTempDirectory(folder, "history");
      try (Servers servers = new Servers(row, files, (LocalTestBroker) broker);
          TestBed bed = new TestBed(row, files, servers)) {
        new History(row, bed).run();
      }
    } catch (Exception | AssertionError failure) {
      throw new AssertionError(
          "the history differs from the model: -Dtest.row='" + row + "'", failure);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("longRows")
  void everyFaultKeepsTheGuarantees(Scenario first, TestBroker broker) {
    Instant end = Instant.now().plus(TestOptions.duration(Duration.ZERO));
    Scenario row = first;
    do {
      rowKeepsTheGuarantees(row, broker);
      row = Scenario.draw(nextSeed(row.seed()), row.setup());
    } while (Instant.now().isBefore(end));
  }
}
