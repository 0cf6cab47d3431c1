package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.GroupLoad;
import dev.lanekeeper.testing.GroupLoad.Pace;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestParts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What it costs 8 busy message groups that a large inbox is purged meanwhile. Slices with and
 * without the purge take turns, so that both meet the same machine.
 */
class PurgeUnderLoadIT {
  private static final int GROUPS = 8;
  private static final Duration SLICE = Duration.ofSeconds(10);

  /** A statement that fills more takes longer than statements may. */
  private static final int FILLED_AT_ONCE = 20_000;

  private static final Duration NO_LOCK_WAIT = Duration.ofSeconds(1);

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  @Test
  @Tag("long")
  void purgeOfALargeInboxNeitherLocksNorBloats() throws Exception {
    int rows = 1_000_000;
    try (RestartablePostgres server = RestartablePostgres.start();
        ProcessingFixture fixture =
            new ProcessingFixture(DatabaseProduct.POSTGRESQL, server.newUrl());
        Database ofPurge = Database.open(TestDatabases.settings(fixture.url()))) {
      fill(ofPurge, rows);
      long before = size(fixture);
      Runnable purge = purge(ofPurge);
      List<Pace> alone = new ArrayList<>();
      List<Pace> beside = new ArrayList<>();
      try (GroupLoad work = new GroupLoad(fixture, GROUPS)) {
        work.measure(SLICE); // Warms up.
        while (purged() < rows) {
          alone.add(work.measure(SLICE));
          ScheduledExecutorService maintenance = Executors.newSingleThreadScheduledExecutor();
          long pause = Purge.CHUNK_INTERVAL.toMillis();
          Future<?> purging =
              maintenance.scheduleWithFixedDelay(purge, 0, pause, TimeUnit.MILLISECONDS);
          beside.add(work.measure(SLICE));
          assertThat(purging).isNotDone();
          maintenance.shutdown();
          assertThat(maintenance.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }
      }
      System.out.printf(
          "without purge %s%nwith purge    %s%n", Pace.median(alone), Pace.median(beside));
      assertThat(Pace.median(beside).slowest()).isLessThan(NO_LOCK_WAIT);
      assertThat(
              fixture.query(
                  "select count(*) from inbox where settled_at < now() - interval '8 days'"))
          .containsExactly("0");

      // Autovacuum would free the space of the deleted rows too, but only after a minute.
      ofPurge.jdbi().useHandle(handle -> handle.execute("vacuum inbox"));
      long emptied = size(fixture);
      fill(ofPurge, rows / 2);
      assertThat(size(fixture) - emptied)
          .as("bytes by which new rows grow the purged inbox")
          .isLessThan(before / 10);
    }
  }

  private double purged() {
    return registry.get("lanekeeper.inbox.purged").counter().count();
  }

  private Runnable purge(Database database) {
    Retention retention =
        new Retention(Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), Optional.empty());
    Purge purge =
        new Purge(
            database.jdbi(), CONSUMER_GROUP, "this", retention, TestParts.SERIAL, System::nanoTime);
    ConsumerEvents events = TestEvents.consumer(registry);
    return () -> events.purged(purge.next());
  }

  private static void fill(Database database, int rows) {
    database
        .jdbi()
        .useHandle(handle -> {
          for (int from = 0; from < rows; from += FILLED_AT_ONCE) {
            handle.execute(
                """
                insert into inbox (consumer_group, source, event_id, topic, message_group, sequence,
                                   fingerprint, fate, attempts, received_at, settled_at,
                                   message_id, delivery_attempt)
                select ?, '/ledger/orders/old-' || n / 100, n % 100 + 1, 'test', 'old-' || n / 100,
                       n % 100 + 1, md5(n::text) || md5(n::text), 'applied', 1,
                       now() - interval '30 days', now() - interval '30 days' + n * interval '1 ms',
                       md5(n::text), 1
                  from generate_series(?, ?) n
                """,
                CONSUMER_GROUP, from, Math.min(rows, from + FILLED_AT_ONCE) - 1);
          }
          handle.execute("vacuum analyze inbox");
        });
  }

  /** Returns the bytes of the inbox with its indexes. */
  private static long size(ProcessingFixture fixture) {
    return Long.parseLong(fixture.query("select pg_total_relation_size('inbox')").get(0));
  }
}
