package dev.lanekeeper.core.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.ReservedConnection;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PgBouncer;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReservedConnectionIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final AtomicLong now = new AtomicLong();

  @Test
  void replacementThatWaitsAtAPoolerDelaysNoHeartbeat(@TempDir Path folder) throws Exception {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    try (PgBouncer pooler = PgBouncer.start(folder, url, "session", 3);
        ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, pooler.url(), 1);
        ReservedConnection reserved =
            SqlDatabase.borrowing(pool.dataSource(), TestDatabases.settings(url).session())
                .reserve(now::get)) {
      int first = session(reserved);
      try (Handle lastSession = Jdbi.open(pooler.url())) {
        lastSession.execute("select 1");
        now.addAndGet(TimeUnit.MINUTES.toNanos(2));
        assertThat(CompletableFuture.supplyAsync(() -> session(reserved)))
            .succeedsWithin(TIMEOUT)
            .isEqualTo(first);
      }
      await().atMost(TIMEOUT).until(() -> session(reserved) != first);
    }
  }

  @Test
  void connectionComesFromThePoolIfThePoolHasTakenItsPlaceAtTheServer() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    String user = "limited_" + UUID.randomUUID().toString().substring(0, 8);
    try (Handle administrator = Jdbi.open(url)) {
      administrator.execute("create role " + user + " login");
      try (Database database =
              Database.open(
                  TestDatabases.withOptions(url.replaceFirst("user=\\w+", "user=" + user)));
          ReservedConnection reserved = database.reserve(now::get)) {
        administrator.execute("alter role " + user + " connection limit 1");

        assertThat(session(reserved)).isPositive();
        assertThat(database.dataSource().getHikariPoolMXBean().getActiveConnections())
            .as("handlers may need the connection between two heartbeats")
            .isZero();
      }
    }
  }

  private static int session(ReservedConnection reserved) {
    return reserved
        .jdbi()
        .withHandle(handle -> handle.select("select pg_backend_pid()").mapTo(Integer.class).one());
  }
}
