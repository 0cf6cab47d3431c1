package dev.lanekeeper.worker.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.testing.LocalTestBroker;
import dev.lanekeeper.worker.testing.RestartableServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks real workers against a simple model, under seeded random kills, restarts, resends,
 * reordering, handler failures and operator actions (CONTRIBUTING.md).
 */
@EnabledIfSystemProperty(
    named = "lanekeeper.broker",
    matches = "local",
    disabledReason = "it kills its broker and starts it again, which only the local one can do")
@Tag("long")
class ModelIT {
  private static final String MODE = System.getProperty("model.mode", "simple");
  private static final String DATABASE = System.getProperty("model.database", "");

  /** Seeds that exposed a bug that has since been fixed. */
  private static final long[] REGRESSION_SEEDS = {};

  @TempDir Path folder = Path.of("");

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @DisabledIfSystemProperty(
      named = "model.minutes",
      matches = ".+",
      disabledReason = "the long run draws seeds of its own")
  void historyMatchesTheModel(long seed) throws Exception {
    try (LocalTestBroker broker = LocalTestBroker.start();
        RestartableServer server = RestartableServer.start(product(seed))) {
      run(seed, broker, server);
    }
  }

  @Test
  @EnabledIfSystemProperty(
      named = "model.minutes",
      matches = "\\d+",
      disabledReason = "the long run: set -Dmodel.minutes=N")
  void randomHistoriesMatchTheModel() throws Exception {
    long end = System.nanoTime() + Duration.ofMinutes(Long.getLong("model.minutes", 1)).toNanos();
    try (LocalTestBroker broker = LocalTestBroker.start();
        RestartableServer postgres = RestartableServer.start(DatabaseProduct.POSTGRESQL);
        RestartableServer mariaDb = RestartableServer.start(DatabaseProduct.MARIADB)) {
      int histories = 0;
      List<Throwable> failures = new ArrayList<>();
      while (System.nanoTime() < end) {
        histories++;
        try {
          long seed = draw();
          run(seed, broker, product(seed) == DatabaseProduct.MARIADB ? mariaDb : postgres);
        } catch (AssertionError failure) {
          failure.printStackTrace();
          failures.add(failure);
        }
        System.out.printf("model check: %d of %d histories failed%n", failures.size(), histories);
      }
      assertThat(failures).isEmpty();
    }
  }

  /**
   * Returns the configured seed, or else the regression seeds and a random one for new coverage.
   */
  static LongStream seeds() {
    Long configured = Long.getLong("model.seed");
    return configured == null
        ? LongStream.concat(LongStream.of(REGRESSION_SEEDS), LongStream.of(drawShort()))
        : LongStream.of(configured);
  }

  private static long drawShort() {
    return LongStream.generate(ModelIT::draw)
        .filter(seed -> Scenario.draw(seed).isShort())
        .findFirst()
        .orElseThrow();
  }

  private static long draw() {
    return ThreadLocalRandom.current().nextLong(Integer.MAX_VALUE);
  }

  /** Returns the configured database, or else chooses one by the parity of the seed. */
  private static DatabaseProduct product(long seed) {
    if (!DATABASE.isEmpty()) {
      return DatabaseProduct.valueOf(DATABASE.toUpperCase(Locale.ROOT));
    }
    return seed % 2 == 0 ? DatabaseProduct.POSTGRESQL : DatabaseProduct.MARIADB;
  }

  private void run(long seed, LocalTestBroker broker, RestartableServer server) throws Exception {
    Scenario scenario = Scenario.draw(seed);
    System.out.println("model check on " + server.product() + ": " + scenario);
    long start = System.nanoTime();
    Path runFolder = Files.createTempDirectory(folder, "seed");
    try {
      new History(scenario, "model-" + seed, runFolder, broker, server).run(MODE);
    } catch (Exception | Error failure) {
      throw new AssertionError(
          "seed "
              + seed
              + " does not end where the model does; run it again with\n  "
              + reproductionCommand(seed),
          failure);
    }
    System.out.printf(
        "model check: seed %d took %d s%n", seed, (System.nanoTime() - start) / 1_000_000_000);
  }

  private static String reproductionCommand(long seed) {
    return "mvn verify -pl worker -am -Dtest=NoSuch -Dsurefire.failIfNoSpecifiedTests=false"
        + " -Dfailsafe.failIfNoSpecifiedTests=false -Dit.test=ModelIT -Dmodel.seed="
        + seed
        + " -Dmodel.mode="
        + MODE
        + " -Dmodel.database="
        + DATABASE;
  }
}
