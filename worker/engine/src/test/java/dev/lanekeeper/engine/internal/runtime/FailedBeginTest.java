package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.TransactionProvider;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The connection is lost just after the provider has begun its transaction. */
class FailedBeginTest {
  private final AtomicBoolean isFirst = new AtomicBoolean(true);
  private final AtomicInteger open = new AtomicInteger();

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
                  if (isFirst.getAndSet(false)) {
                    Wrappers.physical(transaction.connection()).abort(Runnable::run);
                  }
                  return new Counted(transaction, open);
                }));

    fixture.process(unsequenced("A", "1"));

    assertThat(open).hasValue(0);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  /** Counts the transactions that have not ended. */
  private record Counted(TransactionProvider.Transaction transaction, AtomicInteger open)
      implements TransactionProvider.Transaction {
    Counted {
      open.incrementAndGet();
    }

    @Override
    public Connection connection() {
      return transaction.connection();
    }

    @Override
    public void commit() throws Exception {
      open.decrementAndGet();
      transaction.commit();
    }

    @Override
    public void rollback() throws Exception {
      open.decrementAndGet();
      transaction.rollback();
    }
  }
}
