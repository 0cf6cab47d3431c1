package dev.lanekeeper.engine.internal.runtime.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeadlockWatchTest {
  private final Jdbi jdbi = Jdbi.create(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL));
  private final Handle setUp = jdbi.open();
  private final Handle writer = jdbi.open();
  private final DeadlockWatch watch = new DeadlockWatch(jdbi);

  DeadlockWatchTest() throws SQLException {
    setUp.execute("create table sales (id int)");
    setUp.execute("create table stock (id int)");
    setUp.execute("set deadlock_timeout = '1min'");
    writer.execute("set deadlock_timeout = '1min'");
    setUp.begin().execute("lock sales");
    writer.begin().execute("insert into stock values (1)");
    watch.start(setUp.getConnection());
  }

  @AfterEach
  void close() {
    watch.close();
    setUp.rollback().close();
    writer.close();
  }

  @Test
  void setUpLosesADeadlock() {
    var sale = commitInNewThread(writer, "insert into sales values (1)");

    assertThatThrownBy(() -> PlainStatements.execute(setUp.getConnection(), "lock stock"))
        .isInstanceOfSatisfying(
            SQLException.class,
            failure -> assertThat(watch.explain(failure).getMessage()).contains("would deadlock"));
    assertThat(sale).succeedsWithin(Duration.ofMinutes(1));
  }

  @Test
  void writerThatOnlyQueuesBehindTheSetUpIsNoDeadlock() {
    try (Handle other = jdbi.open()) {
      other.begin().execute("select pg_advisory_xact_lock(7)");
      var first = commitInNewThread(writer, "select pg_advisory_xact_lock(7)");
      var lock =
          CompletableFuture.runAsync(
              () -> setUp.execute("lock stock"), task -> new Thread(task).start());
      String waiting =
          "select count(*) from pg_locks join pg_database on oid = database where datname = current_database() and not granted";
      await().until(() -> other.select(waiting).mapTo(Integer.class).one() == 2);

      other.execute("insert into stock values (2)");
      other.commit();

      assertThat(CompletableFuture.allOf(first, lock)).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  private static CompletableFuture<?> commitInNewThread(Handle transaction, String statement) {
    return CompletableFuture.runAsync(
        () -> {
          transaction.execute(statement);
          transaction.commit();
        },
        task -> new Thread(task).start());
  }
}
