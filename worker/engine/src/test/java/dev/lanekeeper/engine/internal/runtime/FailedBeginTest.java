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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The connection is lost just after the provider has begun its transaction. */
class FailedBeginTest {
  private final AtomicInteger begins = new AtomicInteger();
  private final AtomicInteger rollbacks = new AtomicInteger();

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void providersTransactionEnds() {
    fixture.borrowFrom(
        ApplicationPool.Kind.HIKARI,
        (database, pool) ->
            ProvidedTransaction.jdbi(
                database,
                callbacks -> {
                  var transaction = new PoolTransactions(pool).begin(callbacks);
                  if (begins.incrementAndGet() == 1) {
                    Wrappers.physical(transaction.connection()).abort(Runnable::run);
                  }
                  return new AfterRollback(transaction, rollbacks::incrementAndGet);
                }));

    fixture.process(unsequenced("A", "1"));

    assertThat(begins).hasValue(1);
    assertThat(rollbacks).hasValue(1);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(fixture.effects("A")).containsExactly("1");
  }
}
