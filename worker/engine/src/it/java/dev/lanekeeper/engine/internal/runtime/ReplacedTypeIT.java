package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A migration that replaces a type of PostgreSQL under a running handler costs no attempt. */
class ReplacedTypeIT {
  private static final String SET_UP =
      """
      create type state as enum ('open', 'lost');
      create table shipment (state state);
      """;

  private static final String MIGRATION =
      """
      alter type state rename to old_state;
      create type state as enum ('open', 'sent');
      alter table shipment alter column state type state using state::text::state;
      drop type old_state;
      """;

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void inTheWorkersPool() {
    assertSurvivesMigration(ReplacedTypeIT::insert);
  }

  @ParameterizedTest
  @CsvSource({"HIKARI, false", "HIKARI, true", "DRUID, false", "DRUID, true"})
  void inAnApplicationsPool(ApplicationPool.Kind kind, boolean providesTransactions) {
    ApplicationPool pool = PoolTransactions.borrow(fixture, kind, providesTransactions);

    assertSurvivesMigration(ReplacedTypeIT::insert);

    assertThat(pool.activeConnections().getAsInt()).isZero();
  }

  /** The driver remembers the number of a named type for as long as the connection lives. */
  @Test
  void withATypeThatTheHandlerNames() {
    assertSurvivesMigration(handle ->
        handle
            .createUpdate("insert into shipment select unnest(?)")
            .bindBySqlType(
                0,
                handle.getConnection().createArrayOf("state", new String[] {"open"}),
                Types.ARRAY)
            .execute());
  }

  private static void insert(Handle handle) {
    handle
        .createUpdate("insert into shipment values (?)")
        .bindBySqlType(0, "open", Types.OTHER)
        .execute();
  }

  private void assertSurvivesMigration(HandleConsumer<SQLException> insert) {
    Jdbi owner = Jdbi.create(fixture.url());
    owner.useHandle(handle -> handle.execute(SET_UP));
    fixture.handlerDoes((_, handle) -> {
      insert.useHandle(handle);
      return Optional.empty();
    });
    // The driver prepares a statement at the server after its fifth use.
    IntStream.rangeClosed(1, 9).forEach(sequence -> fixture.process(sequenced("A", sequence)));
    owner.useHandle(handle -> handle.execute(MIGRATION));

    fixture.processWithRetries(sequenced("A", 10));

    assertThat(fixture.query("select state from shipment"))
        .as("after %s", fixture.causes())
        .hasSize(10);
    assertThat(fixture.failures()).isSubsetOf(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.attempts()).containsOnly(1);
  }
}
