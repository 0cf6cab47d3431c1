package dev.lanekeeper.worker.model;

import static dev.lanekeeper.worker.model.Fault.DELIVER_UNORDERED;
import static dev.lanekeeper.worker.model.Fault.KILL_BROKER;
import static dev.lanekeeper.worker.model.Fault.KILL_DATABASE;
import static dev.lanekeeper.worker.model.Fault.KILL_WORKER;
import static dev.lanekeeper.worker.model.Fault.LOSE_ACKNOWLEDGEMENTS;
import static dev.lanekeeper.worker.model.Fault.LOSE_COMMIT_REPLIES;
import static dev.lanekeeper.worker.model.Fault.PAUSE_GROUP;
import static dev.lanekeeper.worker.model.Fault.REPAIR;
import static dev.lanekeeper.worker.model.Fault.RESTORE_DATABASE;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.RestartableServer;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks real workers against a simple {@link Model}, under seeded faults (CONTRIBUTING.md). */
@EnabledIfSystemProperty(
    named = "lanekeeper.broker",
    matches = "local",
    disabledReason = "it kills its broker and starts it again, which only the local one can do")
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class ModelIT {

  @TempDir Path folder = Path.of("");

  @Test
  void shortHistoryInSimpleMode() throws Exception {
    List<Fault> faults =
        List.of(
            LOSE_COMMIT_REPLIES,
            DELIVER_UNORDERED,
            PAUSE_GROUP,
            LOSE_ACKNOWLEDGEMENTS,
            KILL_WORKER,
            REPAIR,
            KILL_BROKER);
    run(Scenario.draw(2, faults), "simple", DatabaseProduct.POSTGRESQL);
  }

  @Test
  void shortHistoryInPushMode() throws Exception {
    List<Fault> faults =
        List.of(RESTORE_DATABASE, KILL_DATABASE, LOSE_COMMIT_REPLIES, DELIVER_UNORDERED);
    run(Scenario.draw(3, faults), "push", DatabaseProduct.MARIADB);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#modes")
  void randomHistoriesWithEveryFault(String mode) throws Exception {
    Instant end = Instant.now().plus(TestOptions.duration(Duration.ZERO));
    long seed = TestOptions.seed().orElse(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
    do {
      run(Scenario.draw(seed), mode, product(seed));
      seed++;
    } while (Instant.now().isBefore(end));
  }

  /** Alternates every second seed, because odd and even seeds differ in shared transactions. */
  private static DatabaseProduct product(long seed) {
    boolean isPostgres = TestOptions.database().map("postgresql"::equals).orElse(seed / 2 % 2 == 0);
    return isPostgres ? DatabaseProduct.POSTGRESQL : DatabaseProduct.MARIADB;
  }

  private void run(Scenario scenario, String mode, DatabaseProduct product) throws Exception {
    System.out.println("model check in " + mode + " mode on " + product + ": " + scenario);
    try (LocalTestBroker broker = LocalTestBroker.start();
        RestartableServer server = RestartableServer.start(product);
        History history =
            new History(scenario, mode, Files.createTempDirectory(folder, mode), broker, server)) {
      history.run();
    } catch (Exception | AssertionError failure) {
      throw new AssertionError(
          "the history differs from the model: -Dtest.seed="
              + scenario.seed()
              + " -Dtest.mode="
              + mode,
          failure);
    }
  }
}
