package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.ConnectionKeeper;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.outbox.JdbcOutbox;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Lanekeeper's commits on PostgreSQL wait for the disk, whatever a session starts with. */
@ParameterizedClass
@CsvSource({"off, on", "remote_apply, remote_apply"})
class SynchronousCommitTest {
  private final List<String> seen = new ArrayList<>();
  private final String configured;
  private final String expected;
  @AutoClose private final ProcessingFixture fixture;

  SynchronousCommitTest(String configured, String expected) {
    this.configured = configured;
    this.expected = expected;
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, Path.of(""));
    fixture =
        new ProcessingFixture(
            DatabaseProduct.POSTGRESQL, url + "&options=-c%20synchronous_commit=" + configured);
    fixture.handlerDoes((_, handle) -> {
      seen.add(setting(handle));
      return Optional.empty();
    });
  }

  @Test
  void ownSessionsAreChanged() {
    fixture.process(unsequenced("A", "1"));

    assertThat(seen).containsExactly(expected);
  }

  @Test
  void onlyOwnTransactionsAreChangedOnAnApplicationsPool() {
    ApplicationPool plain =
        PoolTransactions.borrow(fixture, ApplicationPool.Kind.DRUID_WITH_WALL, false);
    fixture.process(unsequenced("A", "borrowed"));
    try (var _ = ConnectionKeeper.open()) {
      fixture.process(unsequenced("A", "kept"));
    }
    ApplicationPool provided = PoolTransactions.borrow(fixture, ApplicationPool.Kind.DRUID, true);
    fixture.process(unsequenced("A", "provided"));

    assertThat(seen).containsExactly(expected, expected, expected);
    // Druid lends the connection that was returned last.
    assertThat(Stream.of(plain, provided))
        .map(pool -> Jdbi.create(pool.dataSource()).withHandle(SynchronousCommitTest::setting))
        .containsOnly(configured);
  }

  @Test
  void applicationsTransactionIsChangedOnceItWritesToTheOutbox() throws SQLException {
    ApplicationPool pool = fixture.borrowFrom(ApplicationPool.Kind.DRUID_WITH_WALL);
    try (Handle application = Jdbi.create(pool.dataSource()).open()) {
      application.begin();
      new JdbcOutbox(fixture.database(), _ -> {})
          .send(
              application.getConnection(),
              OutboxMessage.builder("events", "A", "paid", new byte[] {1}).build());
      seen.add(setting(application));
      seen.add(setting(application.commit()));
    }

    assertThat(seen).containsExactly(expected, configured);
  }

  private static String setting(Handle handle) {
    return handle.select("select current_setting('synchronous_commit')").mapTo(String.class).one();
  }
}
