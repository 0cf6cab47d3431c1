package dev.lanekeeper.worker.model;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.TestOptions;
import java.util.List;
import java.util.SplittableRandom;

/** The features that one history combines. Immutable. */
record Setup(String mode, DatabaseProduct database, Handler handler, int topics) {
  /** Fewer than the groups of any history. */
  static final int CONCURRENCY = 4;

  /** The kinds of handlers. Each also gets some messages with effects. */
  enum Handler {
    SINGLE,
    SHARED,
    BATCH,
    /** Most messages call another service. */
    EFFECT
  }

  /** Draws what {@code -Dtest.mode} and {@code -Dtest.database} leave open. */
  static Setup draw(long seed) {
    // Unlike Random, it does not begin alike for consecutive seeds.
    SplittableRandom random = new SplittableRandom(seed);
    List<String> modes = TestOptions.allModes();
    boolean isPostgres =
        TestOptions.database().map("postgresql"::equals).orElse(random.nextBoolean());
    return new Setup(
        modes.get(random.nextInt(modes.size())),
        isPostgres ? DatabaseProduct.POSTGRESQL : DatabaseProduct.MARIADB,
        Handler.values()[random.nextInt(Handler.values().length)],
        1 + random.nextInt(2));
  }

  boolean pulls() {
    return mode.equals("pull");
  }

  int messagesPerTransaction() {
    return handler == Handler.SHARED || handler == Handler.BATCH ? 32 : 1;
  }
}
