package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestParts;
import dev.lanekeeper.testing.UsualDatabases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Two processes that purge and apply at once, each with a pool of its own. */
@ParameterizedClass
@UsualDatabases
class TwoPurgesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int OLD_ROWS = 4 * ExpiredRows.CHUNK_SIZE;
  private static final int GROUPS = 8;
  private static final int MESSAGES = 25;
  private static final Retention RETENTION =
      new Retention(Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), Optional.empty());

  private final DatabaseProduct product;
  private final ProcessingFixture fixture;
  private final Database other;
  private final ExecutorService threads = Executors.newFixedThreadPool(GROUPS + 2);

  TwoPurgesTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    other = Database.open(TestDatabases.settings(fixture.url()));
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    other.close();
    fixture.close();
  }

  @Test
  void onlyOneProcessPurgesWhileMessagesAreStillApplied() throws Exception {
    insertOld();
    CyclicBarrier barrier = new CyclicBarrier(GROUPS + 2);
    Future<Integer> here =
        threads.submit(() -> {
          barrier.await(30, TimeUnit.SECONDS);
          return purgeAll(purge(fixture.database(), "here"));
        });
    Future<Integer> there =
        threads.submit(() -> {
          barrier.await(30, TimeUnit.SECONDS);
          return purgeAll(purge(other, "there"));
        });
    List<Future<List<Outcome>>> groups = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      String name = "G" + group;
      groups.add(threads.submit(() -> processAll(name, barrier)));
    }

    int removedHere = here.get(1, TimeUnit.MINUTES);
    int removedThere = there.get(1, TimeUnit.MINUTES);
    for (Future<List<Outcome>> outcomes : groups) {
      assertThat(outcomes.get(1, TimeUnit.MINUTES))
          .hasSize(MESSAGES)
          .allMatch(Outcome.Applied.class::isInstance);
    }
    assertThat(List.of(removedHere, removedThere)).containsExactlyInAnyOrder(OLD_ROWS, 0);
    assertThat(rows()).isEqualTo(GROUPS * MESSAGES);
    // H2 runs one transaction at a time, so a message can time out behind a chunk, and try again.
    if (product != DatabaseProduct.H2) {
      assertThat(fixture.failures()).isEmpty();
    }
  }

  @Test
  void interruptedChunkIsAtomic() throws Exception {
    insertOld();
    Purge purge = purge(other, "there");
    Thread chunk = new Thread(() -> nextIgnoringFailure(purge));
    try (Handle holder = fixture.database().jdbi().open()) {
      holder.begin();
      holder.execute("update inbox set attempts = 1");
      chunk.start();
      await()
          .atMost(TIMEOUT)
          .until(() -> !fixture.query(TestDatabase.of(product).blockedSessions()).isEmpty());
      chunk.interrupt();
      holder.rollback();
    }
    chunk.join(TIMEOUT.toMillis());
    assertThat(chunk.isAlive()).isFalse();

    int left = rows();
    assertThat(left).isIn(OLD_ROWS, OLD_ROWS - ExpiredRows.CHUNK_SIZE);
    assertThat(purgeAll(purge)).isEqualTo(left);
    assertThat(rows()).isZero();
  }

  private static void nextIgnoringFailure(Purge purge) {
    try {
      purge.next();
    } catch (RuntimeException interrupted) {
      // A worker would log this. The test checks that the chunk left no partial result.
    }
  }

  private int rows() {
    return Integer.parseInt(fixture.query("select count(*) from inbox").get(0));
  }

  private void insertOld() {
    String numbers = TestDatabase.of(product).numbersTo(OLD_ROWS);
    fixture.database().jdbi().useHandle(handle -> OldRows.insert(handle, numbers));
  }

  private static Purge purge(Database database, String holder) {
    return new Purge(
        database.jdbi(), CONSUMER_GROUP, holder, RETENTION, TestParts.SERIAL, System::nanoTime);
  }

  private static int purgeAll(Purge purge) {
    int removed = 0;
    int skipped = 0;
    while (skipped < 20) {
      PurgeResult purged = purge.next();
      removed += purged.inboxRows();
      skipped = purged.moreMayFollow() ? 0 : skipped + 1;
    }
    return removed;
  }

  private List<Outcome> processAll(String group, CyclicBarrier barrier) throws Exception {
    barrier.await(30, TimeUnit.SECONDS);
    List<Outcome> outcomes = new ArrayList<>();
    for (int sequence = 1; sequence <= MESSAGES; sequence++) {
      outcomes.add(fixture.processWithRetries(sequenced(group, sequence)));
    }
    return outcomes;
  }
}
