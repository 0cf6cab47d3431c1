package dev.lanekeeper.core.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.PgBouncer;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The heartbeat and the poll of two consumers, on an application's pool of two connections. */
@ParameterizedClass
@EachDatabase
class SharedDatabaseIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final List<Member> members =
      List.of(
          new Member("a", "1", new Gate(), System::nanoTime),
          new Member("b", "2", new Gate(), System::nanoTime));
  private final String url;
  @AutoClose private final Database database;
  @AutoClose private final Scheduler scheduler = new Scheduler("", TimeSource.SYSTEM);
  private @Nullable SharedDatabase shared;

  SharedDatabaseIT(DatabaseProduct product) {
    url = TestDatabases.newUrl(product);
    database = TestDatabases.open(url);
    for (Member member : members) {
      var identity =
          new WorkerRow.Identity(member.consumerGroup(), "t", "host", 1, "1", "simple", List.of());
      database
          .jdbi()
          .useHandle(handle ->
              new WorkerRows().insert(handle, member.id(), identity, WorkerState.RECEIVING));
      member.setReceiving(true);
    }
  }

  @AfterEach
  void close() {
    Optional.ofNullable(shared).ifPresent(SharedDatabase::close);
  }

  /** The application holds both connections, so none is kept that a leak detection could report. */
  @ParameterizedTest
  @EnumSource(names = {"HIKARI_WITHOUT_AUTO_COMMIT", "DRUID_WITH_WALL"})
  void heartbeatsNeedNoConnectionOfThePool(ApplicationPool.Kind kind) throws SQLException {
    assumeFalse(database.isEmbedded());
    try (ApplicationPool pool = ApplicationPool.open(kind, url, 2)) {
      assertBeatsWhileTaken(pool.dataSource(), 2);
    }
  }

  @Test
  void heartbeatsKeepOneConnectionOfAnUnknownPool() throws SQLException {
    assumeFalse(database.isEmbedded());
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, url, 2)) {
      Object opaque =
          java.lang.reflect.Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {DataSource.class},
              (_, method, _) ->
                  method.getName().equals("getConnection")
                      ? pool.dataSource().getConnection()
                      : false);
      assertBeatsWhileTaken((DataSource) opaque, 1);
    }
  }

  @Test
  void heartbeatsLeaveNothingInTheSessionsOfPgBouncer(@TempDir Path folder) throws Exception {
    assumeFalse(database.product() != DatabaseProduct.POSTGRESQL);
    try (PgBouncer pooler = PgBouncer.start(folder, url, "transaction", 2);
        ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, pooler.url(), 2)) {
      assertBeatsWhileTaken(pool.dataSource(), 2);
      assertThat(pooler.leftBehind()).isEmpty();
    }
  }

  @Test
  void consumersLearnOfARestoreAVerdictAndAFailingPoll() {
    Member member = members.get(0);
    execute("update worker set heartbeats = 1000");
    start(database);
    await().atMost(TIMEOUT).until(() -> member.changes() == 1 && !member.has(Kind.PAUSE));

    execute("update worker set heartbeats = 0");
    await().atMost(TIMEOUT).until(() -> member.changes() == 2);

    execute("update worker set gone_at = heartbeat_at where id = '1'");
    execute("drop table known_broker");
    await()
        .atMost(TIMEOUT)
        .until(() -> !member.isCovered() && Stream.of(Kind.values()).allMatch(member::has));
  }

  private void assertBeatsWhileTaken(DataSource pool, int connections) throws SQLException {
    start(SqlDatabase.borrowing(pool, database.sessionSettings()));
    await()
        .atMost(TIMEOUT)
        .until(() ->
            members.stream().allMatch(member -> member.isCovered() && !member.has(Kind.PAUSE)));
    List<Handle> taken = Stream.generate(() -> Jdbi.open(pool)).limit(connections).toList();
    execute("update worker set heartbeats = 0");

    await()
        .atMost(TIMEOUT)
        .until(() ->
            TestDatabases.query(database.reading(), "select id from worker where heartbeats >= 2")
                    .size()
                == members.size());
    scheduler.close();
    taken.forEach(Handle::close);
  }

  private void start(SqlDatabase used) {
    shared = new SharedDatabase(used, false, System::nanoTime);
    members.forEach(shared::join);
    shared.schedule(scheduler);
  }

  private void execute(String sql) {
    database.jdbi().useHandle(handle -> handle.execute(sql));
  }
}
