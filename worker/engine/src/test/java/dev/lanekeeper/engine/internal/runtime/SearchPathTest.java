package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.ProcessListener;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A handler that selects a tenant's tables with PostgreSQL's search path. */
class SearchPathTest {
  private final PGSimpleDataSource dataSource = new PGSimpleDataSource();
  private final Jdbi jdbi = Jdbi.create(dataSource);

  SearchPathTest(@TempDir Path folder) {
    dataSource.setUrl(TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder));
    jdbi.useHandle(handle -> handle.execute("create schema tenant create table visit (body text)"));
  }

  @Test
  void errorNamesTheOption() {
    assertThat(errorsOf(Lanekeeper.builder(dataSource), "visit"))
        .singleElement()
        .asString()
        .contains("search_path", "--schema");
  }

  @Test
  void optionCuresIt() {
    assertThat(errorsOf(Lanekeeper.builder(dataSource).set("schema", "public"), "visit")).isEmpty();
    assertThat(TestDatabases.query(jdbi, "select body from tenant.visit")).containsExactly("{}");
  }

  @Test
  void missingTableOfTheHandlerIsNotBlamedOnIt() {
    assertThat(errorsOf(Lanekeeper.builder(dataSource), "missing"))
        .singleElement()
        .asString()
        .doesNotContain("--schema");
  }

  /** On PostgreSQL 18, each change would make the driver discard its prepared statements. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"public,tenant | public,tenant", "public | public, tenant"})
  void pathChangesOnlyIfItLacksTheSchema(String configured, String expected) throws SQLException {
    dataSource.setCurrentSchema(configured);
    SqlDatabase database =
        SqlDatabase.borrowing(
            dataSource,
            TestDatabases.withOptions(dataSource.getUrl(), "--schema=tenant").session());

    assertThat(TestDatabases.query(database.jdbi(), "select current_setting('search_path')"))
        .containsExactly(expected);
  }

  private List<String> errorsOf(Lanekeeper.Builder builder, String table) {
    MessageHandler handler =
        (message, handle) -> {
          handle.execute("set local search_path to tenant");
          handle.execute("insert into " + table + " values (?)", message.text());
          return Optional.of("done");
        };
    try (Lanekeeper keeper =
        builder
            .set("max-attempts", 1)
            .consumer("test", "shop", shop -> shop.handler(handler))
            .build()) {
      Processing processing =
          ((EngineConsumer) keeper.consumer("shop"))
              .processing(UnaryOperator.identity(), Listeners.of(new ProcessListener() {}));
      Envelope visit =
          Envelope.of(
              new GroupKey("shop", "test", "A"),
              Messages.sequenced("A", 1, "{}"),
              MessageLease.unlimited(),
              false);
      processing.processor().process(List.of(visit), HandlerSlot.NONE);
    }
    return TestDatabases.query(jdbi, "select last_error from held_message").stream()
        .map(ErrorText::brief)
        .toList();
  }
}
