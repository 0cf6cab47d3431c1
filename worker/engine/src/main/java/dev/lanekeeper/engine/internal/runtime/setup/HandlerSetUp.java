package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.EnvironmentFailure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a handler's {@linkplain MessageHandler#setUpStatements set-up statements} in order. They run
 * at each start, so that a dropped table comes back. Thread-safe.
 *
 * <h2>Steps</h2>
 *
 * <p>Each statement is one <em>step</em>, until one {@linkplain SetUpStatement#removes removes}
 * something. That statement and all after it form the last step:
 *
 * <pre>
 * create table if not exists sales (id int)               -- step 1
 * alter table sales add column if not exists note text    -- step 2
 * drop trigger if exists book on sales                    -- step 3
 * create trigger book after insert on sales ...           -- step 3
 * create table if not exists totals (id int)              -- step 3
 * </pre>
 *
 * <h2>Tables that are in use</h2>
 *
 * <p>{@code create index if not exists} is skipped if the index exists. Everything else runs,
 * unless its table is in use. A step is a <em>repeat</em> if all its statements {@linkplain
 * SetUpHistory succeeded at the last start}.
 *
 * <ul>
 *   <li>If the first statement of a repeat finds its table in use, the step is skipped at once, and
 *       that is logged. A restart during a sale therefore skips steps 2 and 3.
 *   <li>If a later statement of a repeat does, the step waits, because a rollback could leave
 *       something missing.
 *   <li>A step with a new or changed statement always waits.
 * </ul>
 *
 * <p>A step that waits is never skipped. If its table stays in use, the start fails.
 *
 * <h2>On PostgreSQL</h2>
 *
 * <p>Each step is one transaction, so no sale misses the trigger above. It waits up to the lock
 * timeout for each table, and the application's readers and writers wait behind it. A {@link
 * DeadlockWatch} cancels a step that is part of a deadlock. A further attempt repeats the whole
 * step, including any index that it has built.
 *
 * <p>The start fails after {@value #MAX_TIMEOUTS} timeouts of a step, after {@value #MIN_DEADLOCKS}
 * deadlocks, or after {@value #MAX_FAILURES} other failures. Each kind has its own count. A step
 * with more than {@value #MIN_DEADLOCKS} tables may have as many deadlocks as it has tables.
 *
 * <p>Some statements cannot run in a transaction, such as {@code create index concurrently}. They
 * get one attempt, which waits up to the lock timeout. Within the last step, they force it to
 * commit halfway.
 *
 * <h2>On other databases</h2>
 *
 * <p>Each statement commits by itself. It gets {@value #MAX_FAILURES} attempts, and blocks other
 * writers while it waits.
 */
public record HandlerSetUp(SqlDatabase database, String consumerGroup) {
  private static final Logger log = LoggerFactory.getLogger(HandlerSetUp.class);

  /** Lets the writers that an attempt has blocked catch up. */
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  /**
   * On PostgreSQL, "if not exists" fails once if another worker is creating the same table or
   * index. It fails only when that worker commits, so timeouts can precede it, and must not count
   * here.
   */
  private static final int MAX_FAILURES = 2;

  /** On PostgreSQL, a step waits this many times for up to the lock timeout. */
  private static final int MAX_TIMEOUTS = 3;

  /**
   * A step fails after this many deadlocks, or after one for each of its tables if that is more.
   */
  private static final int MIN_DEADLOCKS = 5;

  /** The failure of the statement at an index of its transaction. */
  private record Failure(int index, SQLException cause) {
    boolean isLocked() {
      return new FailureClassifier().isCausedBy(EnvironmentFailure.CONTENTION, cause);
    }

    boolean isDeadlock() {
      return hasState(DeadlockWatch.DEADLOCK_DETECTED);
    }

    /** Returns whether PostgreSQL refuses the statement in any transaction, as it does vacuum. */
    boolean needsAutoCommit() {
      return hasState("25001");
    }

    /**
     * Returns whether the earlier statements must commit first, also for a new enum value (55P04)
     * or a deferred constraint (55006).
     */
    boolean needsEarlierCommit() {
      return index > 0 && (needsAutoCommit() || hasState("55P04") || hasState("55006"));
    }

    private boolean hasState(String state) {
      return state.equals(cause.getSQLState());
    }
  }

  /**
   * Runs the steps in a {@linkplain SqlDatabase#useDisposableSession disposable session}.
   *
   * @throws ProgramException if a statement fails, or creates a table that Lanekeeper needs
   */
  public void run(MessageHandler handler) {
    List<SetUpStatement> statements =
        handler.setUpStatements().stream().map(SetUpStatement::new).toList();
    if (statements.isEmpty()) {
      return;
    }
    statements.forEach(this::requireFreeNames);
    database.useDisposableSession(jdbi -> runSteps(jdbi, statements));
  }

  private void runSteps(Jdbi jdbi, List<SetUpStatement> statements) {
    // The history needs another connection, because the statements may hide its table.
    SetUpHistory history = new SetUpHistory(database.jdbi(), consumerGroup);
    Predicate<SetUpStatement> hasSucceeded = history.read();
    int done = 0;
    while (done < statements.size()) {
      // "drop trigger" and the "create trigger" after it must both run, or both be left out.
      int end = statements.get(done).removes() ? statements.size() : done + 1;
      List<SetUpStatement> step = statements.subList(done, end);
      boolean isRepeat = step.stream().allMatch(hasSucceeded);
      int committed = commitFirst(jdbi, step, isRepeat);
      if (committed > 0 && (!isRepeat || committed < step.size())) {
        history.write(statements.subList(0, done)); // The start may still fail halfway.
      }
      while (committed > 0 && committed < step.size()) {
        committed += commitFirst(jdbi, step.subList(committed, step.size()), false);
      }
      done = end;
    }
    history.write(statements);
  }

  private void requireFreeNames(SetUpStatement statement) {
    for (SetUpStatement.TableName table : statement.createdTables()) {
      try {
        if (database.jdbi().inTransaction(handle -> session(handle).isReserved(table))) {
          throw new ProgramException(
              ErrorCategory.CONFIGURATION,
              "the handler's set-up creates the table "
                  + table.name()
                  + ", and Lanekeeper needs this name in the same schema; rename the handler's table");
        }
      } catch (SQLException failure) {
        throw refusal(statement, failure);
      }
    }
  }

  /**
   * Commits as many of the leading statements as can share a transaction.
   *
   * @return their number, or 0 if they are repeats and were left out
   */
  private int commitFirst(Jdbi jdbi, List<SetUpStatement> step, boolean isRepeat) {
    boolean isPostgres = database.product() == DatabaseProduct.POSTGRESQL;
    List<SetUpStatement> statements = isPostgres ? step : step.subList(0, 1);
    int failures = 0;
    int timeouts = 0;
    int deadlocks = 0;
    Deque<SetUpStatement.TableName> lockedFirst = new ArrayDeque<>();
    for (int attempt = 1; ; attempt++) {
      boolean mayWait = !isRepeat || (isPostgres && attempt > 1);
      Failure failure = attempt(jdbi, statements, mayWait, lockedFirst).orElse(null);
      if (failure == null) {
        return statements.size();
      }
      SetUpStatement failed = statements.get(failure.index());
      if (failure.needsEarlierCommit()) {
        return commitFirst(jdbi, statements.subList(0, failure.index()), isRepeat);
      }
      if (isPostgres && failure.needsAutoCommit()) {
        executeWithAutoCommit(jdbi, failed);
        return 1;
      }
      // After the first statement, the rollback may have undone the creation of a missing object.
      if (!mayWait && failure.isLocked() && failure.index() == 0) {
        log.info(
            "a set-up statement that has succeeded before is left out, because its table is in use: {}",
            Passwords.masked(failed.firstLine()));
        return 0;
      }
      boolean gaveWay = isPostgres && (failure.isLocked() || failure.isDeadlock());
      boolean isExhausted;
      if (failure.isDeadlock()) {
        isExhausted = ++deadlocks >= Math.max(MIN_DEADLOCKS, changedTables(statements).size());
      } else if (gaveWay) {
        isExhausted = ++timeouts >= MAX_TIMEOUTS;
      } else {
        isExhausted = ++failures >= MAX_FAILURES;
      }
      if (isExhausted || (gaveWay && !awaitRetry())) {
        throw refusal(failed, failure.cause());
      }
      if (gaveWay && failure.index() > 0) {
        // Writers take this table before the earlier ones, so the next attempt does too.
        // "drop index" names no table, but its replacement does.
        changedTables(statements.subList(failure.index(), statements.size())).stream()
            .findFirst()
            .ifPresent(lockedFirst::push);
      }
    }
  }

  private static List<SetUpStatement.TableName> changedTables(List<SetUpStatement> statements) {
    return statements.stream()
        .flatMap(statement -> statement.changedTable().stream())
        .distinct()
        .toList();
  }

  /** Waits between two attempts. Returns false if the thread is interrupted. */
  private static boolean awaitRetry() {
    try {
      TimeUnit.NANOSECONDS.sleep(RETRY_INTERVAL.toNanos());
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Runs the statements in one transaction.
   *
   * @param firstMayWait whether the first statement waits for its table, as all later ones do
   */
  private Optional<Failure> attempt(
      Jdbi jdbi,
      List<SetUpStatement> statements,
      boolean firstMayWait,
      Collection<SetUpStatement.TableName> lockedFirst) {
    ListIterator<SetUpStatement> remaining = statements.listIterator();
    DeadlockWatch watch = new DeadlockWatch(database.jdbi());
    try (watch) {
      jdbi.useTransaction(handle -> {
        if (database.product() == DatabaseProduct.POSTGRESQL) {
          watch.start(handle.getConnection());
        }
        for (SetUpStatement.TableName table : lockedFirst) {
          session(handle).lock(table);
        }
        while (remaining.hasNext()) {
          boolean mayWait = firstMayWait || remaining.hasPrevious();
          session(handle).run(remaining.next(), mayWait);
        }
      });
      return Optional.empty();
    } catch (SQLException failure) {
      return Optional.of(
          new Failure(Math.max(0, remaining.previousIndex()), watch.explain(failure)));
    }
  }

  /** Makes only one attempt, because a failed one can leave an invalid index. */
  private void executeWithAutoCommit(Jdbi jdbi, SetUpStatement statement) {
    try {
      jdbi.useHandle(handle -> session(handle).executeWithAutoCommit(statement));
    } catch (SQLException failure) {
      throw refusal(statement, failure);
    }
  }

  private SetUpSession session(Handle handle) {
    return new SetUpSession(database, handle.getConnection());
  }

  private ProgramException refusal(SetUpStatement statement, SQLException failure) {
    boolean canPass =
        SqlFailures.isUnavailable(failure)
            || DeadlockWatch.DEADLOCK_DETECTED.equals(failure.getSQLState())
            || Dialect.of(database.product()).environmentFailure(failure).isPresent();
    return new ProgramException(
        canPass ? ErrorCategory.UNAVAILABLE : ErrorCategory.CONFIGURATION,
        "the handler's set-up failed at \""
            + statement.firstLine()
            + "\": "
            + SqlFailures.firstLine(failure.getMessage()),
        failure);
  }
}
