package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Test;

class HandlerSetUpTest {
  private static final String CREATE = "create table if not exists sales (id int primary key)";

  private record Shop(List<String> setUpStatements) implements MessageHandler {
    @Override
    public Optional<String> handle(Message message, Handle handle) {
      return Optional.empty();
    }
  }

  @EachDatabase
  void statementsRunAtEachStartAndAWrongOneIsNamed(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product)) {
      HandlerSetUp.run(database, new Shop(List.of(CREATE)));
      HandlerSetUp.run(database, new Shop(List.of(CREATE, "insert into sales values (7)")));
      assertThat(TestDatabases.query(database.reading(), "select id from sales"))
          .containsExactly("7");
      assertThatThrownBy(() -> HandlerSetUp.run(database, new Shop(List.of("create tabel x"))))
          .isInstanceOfSatisfying(
              ProgramException.class,
              failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.CONFIGURATION))
          .hasMessageContaining("create tabel x");
    }
  }

  @Test
  void twoWorkersMayCreateATableAtOnce() {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL);
        Handle first = database.jdbi().open()) {
      first.begin().execute(CREATE);
      var second =
          CompletableFuture.runAsync(() -> HandlerSetUp.run(database, new Shop(List.of(CREATE))));
      String waiting =
          "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
      await().until(() -> !TestDatabases.query(database.reading(), waiting).isEmpty());
      first.commit();
      assertThat(second).succeedsWithin(Duration.ofMinutes(1));
    }
  }
}
