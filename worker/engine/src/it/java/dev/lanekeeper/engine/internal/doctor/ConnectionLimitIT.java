package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.UUID;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The database user may open only as many connections as the pool has. */
class ConnectionLimitIT {
  private final DatabaseSettings settings;
  @AutoClose private final Database database;

  ConnectionLimitIT() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    String user = "limited_" + UUID.randomUUID().toString().substring(0, 8);
    try (Handle admin = Jdbi.open(url)) {
      admin.execute("create role " + user + " login connection limit 2");
    }
    settings = TestDatabases.withOptions(url.replaceFirst("user=\\w+", "user=" + user));
    database = Database.open(settings);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> database.dataSource().getHikariPoolMXBean().getTotalConnections() == 2);
  }

  @Test
  void sessionCheckNeedsNoFurtherConnection() {
    assertThat(new SessionCheck(database).examine())
        .extracting(Finding::severity)
        .containsExactly(Severity.OK);
  }

  @Test
  void poolCheckReportsTheLimit() {
    assertThat(new PoolCheck(database, DoctorTest.NEEDS).examine())
        .anySatisfy(
            finding -> assertThat(finding.line()).contains("limited to 2", "--db-pool-size"));
  }

  @Test
  void refusedConnectionNamesThePoolSize() {
    assertThatThrownBy(() -> Database.open(settings)).hasMessageContaining("--db-pool-size");
  }
}
