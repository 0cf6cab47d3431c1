package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.common.jdbc.ReservedConnection;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The password changes at the server before it does in the file that a running worker reads. */
class ChangedPasswordIT {

  private static final int IDLE_CONNECTIONS = 6;

  private final Logger logger = (Logger) LoggerFactory.getLogger(Database.class.getPackageName());
  private final ListAppender<ILoggingEvent> written = new ListAppender<>();
  @AutoClose private final RestartablePostgres server = RestartablePostgres.start();

  @BeforeEach
  void listen() {
    written.start();
    logger.addAppender(written);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(written);
  }

  @Test
  void workerWarnsOnceAndContinuesWithItsIdleConnectionsUntilTheFileHasChanged(@TempDir Path folder)
      throws IOException, SQLException {
    String url = server.newUrl();
    Path password = Files.writeString(folder.resolve("password"), "first-secret");
    List<Connection> inUse = new ArrayList<>();
    try (Handle administrator = Jdbi.open(url)) {
      administrator.execute("create user shop password 'first-secret'");
      Files.writeString(server.data().resolve("pg_hba.conf"), "host all all all scram-sha-256\n");
      administrator.execute("select pg_reload_conf()");
      try (Database database = open(url, password);
          ReservedConnection reserved = database.reserve(System::nanoTime)) {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() ->
                database.dataSource().getHikariPoolMXBean().getIdleConnections()
                    >= IDLE_CONNECTIONS);
        administrator.execute("alter user shop password 'second-secret'");

        assertThat(TestDatabases.query(reserved.jdbi(), "select 'beat'")).containsExactly("beat");
        assertThat(warnings())
            .singleElement()
            .asString()
            .contains("password")
            .doesNotContain("secret");

        assertThatThrownBy(() -> borrowAll(database, inUse)).matches(SqlFailures::isExhaustedPool);
        assertThat(inUse).hasSizeGreaterThanOrEqualTo(IDLE_CONNECTIONS - 1);
        assertThat(warnings()).filteredOn(line -> line.contains("PASSWORD_FILE")).hasSize(1);

        Files.writeString(password, "second-secret");
        await()
            .atMost(Duration.ofMinutes(1))
            .ignoreExceptions()
            .until(() -> inUse.add(database.pooledConnection()));
      }
    }
  }

  /** The last connection can be that of the heartbeats, which the pool never retires. */
  @Test
  void lastConnectionDoesNotHideTheOutage() throws SQLException {
    String url = server.newUrl();
    try (Handle administrator = Jdbi.open(url)) {
      administrator.execute("create user shop");
      try (Database database =
              Database.open(TestDatabases.withOptions(url.replaceFirst("user=\\w+", "user=shop")));
          Connection last = database.pooledConnection()) {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> database.dataSource().getHikariPoolMXBean().getTotalConnections() == 2);
        administrator.execute("alter user shop nologin");
        database.dataSource().evictConnection(database.pooledConnection());

        assertThatThrownBy(database::pooledConnection).matches(new FailureClassifier()::isOutage);
      }
    }
  }

  private static void borrowAll(Database database, List<Connection> inUse) throws SQLException {
    while (inUse.size() < database.poolSize()) {
      inUse.add(database.pooledConnection());
    }
  }

  private static Database open(String url, Path password) {
    return Database.openElastic(
        TestDatabases.options(url.replaceFirst("user=\\w+", "user=shop"))
            .settings(19, Map.of("LANEKEEPER_DB_PASSWORD_FILE", password.toString())));
  }

  private List<String> warnings() {
    synchronized (written) {
      return written.list.stream()
          .filter(event -> event.getLevel() == Level.WARN)
          .map(ILoggingEvent::getFormattedMessage)
          .toList();
    }
  }
}
