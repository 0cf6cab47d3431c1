package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Without a pool, a lost connection reports that it is closed, as a returned one does. */
class UnwrapAfterLossTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void cleanUpOnTheDriversConnectionUsesNoAttempt() {
    var unpooled = new PGSimpleDataSource();
    unpooled.setUrl(fixture.url());
    fixture.borrowFrom(
        ApplicationPool.Kind.HIKARI,
        (database, _) -> ProvidedTransaction.jdbi(database, new PoolTransactions(unpooled)));
    fixture.handlerDoes((_, handle) -> {
      try {
        handle.execute("select pg_terminate_backend(pg_backend_pid())");
      } finally {
        Wrappers.physical(handle.getConnection()).clearWarnings();
      }
      return Optional.empty();
    });

    fixture.process(unsequenced("A", "1"));

    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    fixture.handlerSucceeds();
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(fixture.effects("A")).containsExactly("1");
  }
}
