package dev.lanekeeper.worker.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.program.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.testing.BrokerExtension;
import dev.lanekeeper.worker.testing.Jars;
import dev.lanekeeper.worker.testing.LedgerDatabase;
import dev.lanekeeper.worker.testing.PlainStream;
import dev.lanekeeper.worker.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two workers with slow, failing and hot groups are killed, restarted and frozen at random. The
 * messages have no sequence numbers, so the model is the order in which they were sent.
 */
@ExtendWith(BrokerExtension.class)
@EnabledIfSystemProperty(
    named = "model.minutes",
    matches = "\\d+",
    disabledReason = "a long run: set -Dmodel.minutes=N")
class PlainModelIT {

  private static final String MODE = System.getProperty("model.mode", "simple");
  private static final int ROUNDS = 6;
  private static final int MESSAGES_PER_ROUND = 80;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Longer than a lease in this mode, and than a claim on deferred messages. */
  private static final Duration FREEZE_TIME = Duration.ofSeconds(MODE.equals("push") ? 45 : 15);

  @TempDir Path folder = Path.of("");

  @Test
  void everyGroupIsAppliedOnceInTheOrderOfSending(TestBroker broker) throws Exception {
    long end = System.nanoTime() + Duration.ofMinutes(Long.getLong("model.minutes", 1)).toNanos();
    long seed = Long.getLong("model.seed", ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
    do {
      System.out.println("model check: -Dmodel.seed=" + seed + " -Dmodel.mode=" + MODE);
      run(seed++, broker);
    } while (System.nanoTime() < end);
  }

  private void run(long seed, TestBroker broker) throws Exception {
    Random random = new Random(seed);
    String name = "plain-model-" + seed;
    Path ownFolder = Files.createDirectory(folder.resolve(name));
    LedgerDatabase database =
        new LedgerDatabase(
            seed % 2 == 0 ? DatabaseProduct.POSTGRESQL : DatabaseProduct.MARIADB, ownFolder);
    database.migrate();
    boolean shares = random.nextInt(3) == 0;
    String[] options = {
      "--mode=" + MODE,
      "--invisible-time=10s",
      "--max-attempts=50",
      "--max-deferred=" + (random.nextBoolean() ? 10 : 1000),
      "--messages-per-transaction=" + (shares ? 4 : 1),
      "--cautious-start=" + (shares ? "0s" : "5m")
    };
    try (PlainStream stream = new PlainStream(ownFolder, broker, name, 2, database);
        Workers workers = new Workers(2, () -> stream.worker(Jars.worker(), options))) {
      try {
        int faultsWithDeferredMessages = 0;
        for (int round = 0; round < ROUNDS; round++) {
          stream.sendMixed(MESSAGES_PER_ROUND, random);
          int backlog = 10 + random.nextInt(MESSAGES_PER_ROUND);
          await().atMost(TIMEOUT).until(() -> stream.pending() <= backlog);
          faultsWithDeferredMessages += Integer.signum(stream.deferred());
          injectFault(workers, stream, random);
        }
        await().atMost(TIMEOUT).until(() -> stream.pending() == 0 && stream.deferred() == 0);
        workers.stopAll();
        stream.assertOnceAndInOrder();
        assertThat(faultsWithDeferredMessages).isPositive();
      } catch (Exception | AssertionError failure) {
        throw new AssertionError("seed " + seed + " failed\n" + workers.logs(), failure);
      }
    }
  }

  private static void injectFault(Workers workers, PlainStream stream, Random random)
      throws InterruptedException {
    int target = random.nextInt(2);
    switch (random.nextInt(5)) {
      case 0, 1 -> workers.kill(target);
      case 2 -> workers.restart(target);
      default ->
          workers.freeze(
              target,
              () -> {
                stream.sendMixed(MESSAGES_PER_ROUND / 2, random);
                await().pollDelay(FREEZE_TIME).atMost(TIMEOUT).until(() -> true);
              });
    }
  }
}
