package dev.lanekeeper.core.process;

import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.HandlerTimeoutException;
import dev.lanekeeper.core.process.transaction.LateVerification;
import dev.lanekeeper.core.store.sql.IncompleteRollback;
import dev.lanekeeper.core.store.sql.Savepoints;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the message that has failed the call of a batch handler, by calling it with halves of the
 * batch between savepoints. Dividing the transaction instead would write the inbox rows each time.
 * The transaction still rolls back (ops/adr/0010). Thread-safe.
 */
final class CulpritSearch {
  private static final Logger log = LoggerFactory.getLogger(CulpritSearch.class);

  /** How many batches after a failure pay for a savepoint. */
  private static final int WATCHED_BATCHES = 100;

  /** A smaller batch is divided as quickly. */
  private static final int MIN_MESSAGES = 16;

  private static final String SAVEPOINT = "lanekeeper_search";

  private final FailureClassifier classifier = new FailureClassifier();
  private final AtomicInteger watchedBatches = new AtomicInteger();

  /** Calls the handler. */
  interface Call {
    void run(List<Attempt> part) throws Exception;
  }

  /** Makes the call for a batch. If that fails, tries to add the culprit, and throws. */
  void call(Connection connection, List<Attempt> batch, Set<Attempt> culprits, Call call)
      throws Exception {
    // A savepoint does not undo what a framework remembers of its transaction.
    boolean isWatched =
        watchedBatches.getAndUpdate(left -> Math.max(0, left - 1)) > 0
            && batch.size() >= MIN_MESSAGES
            && !connection.isWrapperFor(LateVerification.class);
    Savepoint start = isWatched ? connection.setSavepoint(SAVEPOINT) : null;
    try {
      call.run(batch);
    } catch (Exception failure) {
      if (isOfMessage(failure) && culprits.isEmpty()) {
        watchedBatches.set(WATCHED_BATCHES);
        try {
          if (start != null) {
            rollBack(connection, start);
            search(connection, batch, call).ifPresent(culprits::add);
          }
        } catch (Exception undecided) {
          log.debug("the batch is divided, because its search has failed", undecided);
        }
      }
      throw failure;
    }
  }

  /** Keeps the changes of parts that succeed, because later messages may depend on them. */
  private Optional<Attempt> search(Connection connection, List<Attempt> batch, Call call)
      throws Exception {
    List<Attempt> suspects = batch;
    while (!suspects.isEmpty()) {
      List<Attempt> part = suspects.subList(0, (suspects.size() + 1) / 2);
      Savepoint before = connection.setSavepoint(SAVEPOINT);
      try {
        call.run(part);
      } catch (Exception failure) {
        if (!isOfMessage(failure)) {
          return Optional.empty();
        }
        if (part.size() == 1) {
          return Optional.of(part.getFirst());
        }
        rollBack(connection, before);
        suspects = part;
        continue;
      }
      Savepoints.release(connection, before); // Throws if the transaction has ended.
      suspects = suspects.subList(part.size(), suspects.size());
    }
    return Optional.empty();
  }

  /**
   * Undoes a call. Throws if changes remain that the next call would repeat, or if the handler has
   * ended the transaction. Outside a transaction, MariaDB's driver from 3.0 to 3.5.4 ignores the
   * rollback, so only the release shows that.
   */
  private static void rollBack(Connection connection, Savepoint savepoint) throws SQLException {
    connection.rollback(savepoint);
    if (IncompleteRollback.isReported(connection)) {
      throw new SQLException("the handler has changed a table without transactions");
    }
    Savepoints.release(connection, savepoint);
  }

  private boolean isOfMessage(Exception failure) {
    return !(failure instanceof HandlerTimeoutException || failure instanceof TimeoutException)
        && classifier.classify(failure) != FailureClassifier.Kind.ENVIRONMENT;
  }
}
