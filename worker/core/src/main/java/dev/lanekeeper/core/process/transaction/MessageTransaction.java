package dev.lanekeeper.core.process.transaction;

import dev.lanekeeper.common.jdbc.GuardedConnection;
import dev.lanekeeper.common.jdbc.PostgresStatus;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.queue.CommitGuard;
import dev.lanekeeper.core.store.sql.IncompleteRollback;
import dev.lanekeeper.core.store.sql.TransactionCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.transaction.TransactionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins, commits and rolls back a transaction that processes messages, and runs its after-commit
 * actions. Not thread-safe: an instance exists only during {@link #call}.
 *
 * <p>A commit that returns normally does not prove that the work is stored. After a failed
 * statement, PostgreSQL silently turns the commit into a rollback. A handler may also have ended
 * the transaction and begun another. {@link #runHandlers} therefore asks the database whether the
 * original transaction is still intact. This check works whatever statements the handler ran.
 */
public final class MessageTransaction {
  private static final Logger log = LoggerFactory.getLogger(MessageTransaction.class);

  private final Handle handle;
  private final Connection connection;
  private boolean wasAutoCommit;
  private boolean rollbackOnly;
  private boolean committed;
  private boolean mayCopy;
  private boolean mayKeepChanges;
  private boolean hasKeptChanges;
  private Runnable verifiedAction = () -> {};
  private Runnable endAction = () -> {};
  private @Nullable Consumer<Throwable> onUnverified;

  private MessageTransaction(Handle handle) {
    this.handle = handle;
    this.connection = handle.getConnection();
  }

  /** The work to run in a transaction. */
  public interface Work<T, X extends Exception> {
    T in(MessageTransaction transaction) throws X;
  }

  /**
   * Runs the work in a new transaction, and commits unless the work throws or asks for a rollback.
   */
  public static <T, X extends Exception> T call(Jdbi jdbi, Work<T, X> work) throws X {
    return jdbi.withHandle(handle -> new MessageTransaction(handle).execute(work));
  }

  /** Runs statements in a new transaction, and commits unless one of them fails. */
  public static void run(Jdbi jdbi, Consumer<Handle> statements) {
    call(
        jdbi,
        transaction -> {
          statements.accept(transaction.handle);
          return true;
        });
  }

  /** Returns whether the transaction that threw this failure has lost its connection. */
  public static boolean lostConnection(Throwable failure) {
    return Arrays.stream(failure.getSuppressed())
        .anyMatch(RollbackFailedException.class::isInstance);
  }

  /**
   * Returns the handle. Actions of {@link Handle#afterCommit} run only after a verified commit. In
   * all other cases those of {@link Handle#afterRollback} run, even if the outcome is unknown.
   */
  public Handle handle() {
    return handle;
  }

  /** Sets an action that runs once the transaction is verified, and only its commit remains. */
  public void onVerified(Runnable action) {
    verifiedAction = action;
  }

  /** Sets an action that runs in the transaction's thread after the commit or rollback. */
  public void onEnd(Runnable action) {
    endAction = action;
  }

  /** Returns whether the rollback has left changes of the handlers, as in a table of MyISAM. */
  public boolean hasKeptChanges() {
    return hasKeptChanges;
  }

  public void setRollbackOnly() {
    rollbackOnly = true;
  }

  /**
   * Closes the physical connection, so that the transaction can never commit, and frees its place
   * in the pool. Another thread may call this while a handler hangs.
   */
  public void abort() {
    try (handle) {
      Wrappers.discard(connection);
    } catch (SQLException | RuntimeException failure) {
      log.debug("an aborted connection did not close cleanly", failure);
    } finally {
      runRollbackActions(); // The handler may never return.
    }
  }

  /**
   * Runs handler code, then verifies that this is still the same transaction and that it can
   * commit.
   *
   * @param first the first message of the transaction. Its inbox row must already be written,
   *     because the check may read it to recognize the transaction
   * @param onUnverified is called after the rollback if the handlers threw or the verification
   *     failed. The handlers may then have committed a part of their work
   * @throws BrokenTransactionException if the transaction has ended or can only roll back
   * @throws Exception what the handlers threw
   */
  public void runHandlers(
      TransactionCheck check,
      IncomingMessage first,
      HandleConsumer<Exception> handlers,
      Consumer<Throwable> onUnverified)
      throws Exception {
    CommitGuard.of(handle).ifPresent(guard -> guard.expectApplied(handle, first));
    TransactionCheck.Mark mark = check.mark(handle, first);
    this.onUnverified = onUnverified;
    mayCopy = check == TransactionCheck.INBOX_ROW; // PostgreSQL's check.
    mayKeepChanges = check == TransactionCheck.SAVEPOINT; // That of MariaDB and MySQL.
    try {
      runGuarded(handlers);
    } catch (Exception failure) {
      throw BrokenTransactionException.explain(failure);
    }
    Runnable verification = () -> verify(mark);
    LateVerification.of(connection)
        .ifPresentOrElse(
            provided -> provided.verifyBeforeCommit(verification, this::undoHandlers),
            verification);
  }

  /**
   * Makes one call of a handler within {@link #runHandlers}, and closes the connection if that call
   * leaves a {@code COPY} open.
   *
   * @throws BrokenTransactionException if the handler has returned during its {@code COPY}
   * @throws Exception what the handler threw
   */
  public <T> T callHandler(Callable<T> code) throws Exception {
    T result;
    try {
      result = code.call();
    } catch (Throwable failure) {
      abortOpenCopy();
      throw failure;
    }
    requireNoOpenCopy();
    return result;
  }

  private void requireNoOpenCopy() {
    if (abortOpenCopy()) {
      throw BrokenTransactionException.openCopy();
    }
  }

  /** Closes a connection on which no call would return, and returns whether it was one. */
  private boolean abortOpenCopy() {
    if (!mayCopy || !PostgresStatus.hasOpenCopy(connection)) {
      return false;
    }
    discardConnection();
    return true;
  }

  private void verify(TransactionCheck.Mark mark) {
    requireNoOpenCopy(); // A framework's before-commit actions have run since the handler.
    try {
      if (!mark.isSameTransaction()) {
        throw BrokenTransactionException.ended();
      }
    } catch (RuntimeException failure) {
      throw BrokenTransactionException.explain(failure) instanceof BrokenTransactionException broken
          ? broken
          : failure;
    }
    verifiedAction.run();
    onUnverified = null;
  }

  private void runGuarded(HandleConsumer<Exception> handlers) throws Exception {
    if (!(connection instanceof GuardedConnection guarded)) {
      handlers.useHandle(handle);
      return;
    }
    Optional<SQLException> caught;
    guarded.startGuard();
    try {
      handlers.useHandle(handle);
    } catch (Exception failure) {
      throw guarded
          .stopGuard()
          .map(first -> BrokenTransactionException.explainClosed(failure, first))
          .orElse(failure);
    } finally {
      caught = guarded.stopGuard();
    }
    if (caught.isPresent()) {
      throw BrokenTransactionException.after(caught.get());
    }
  }

  private <T, X extends Exception> T execute(Work<T, X> work) throws X {
    try {
      begin();
      CommitGuard.of(handle).ifPresent(guard -> guard.requireNoLoss(handle));
      T result = work.in(this);
      if (rollbackOnly) {
        rollBack();
      } else {
        commit();
      }
      return result;
    } catch (Throwable failure) {
      if (SqlFailures.isStaleType(failure)) {
        discardConnection(); // The driver would remember a dropped type for good.
      }

      undoHandlers();
      try {
        rollBack();
      } catch (RuntimeException rollbackFailure) {
        failure.addSuppressed(rollbackFailure);
      }
      if (onUnverified != null) {
        onUnverified.accept(failure);
      }
      throw failure;
    } finally {
      endAction.run();
    }
  }

  /**
   * Begins the transaction. Turns auto-commit off first, because Jdbi would otherwise turn it back
   * on when a handler commits or rolls back.
   */
  private void begin() {
    try {
      wasAutoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
    } catch (SQLException failure) {
      throw new TransactionException("the transaction cannot begin", failure);
    }
    handle.begin().afterCommit(() -> committed = true);
  }

  /** Commits, and runs the after-commit actions. A failing action is only logged. */
  private void commit() {
    try {
      handle.commit();
    } catch (RuntimeException | LinkageError | AssertionError failure) {
      if (!committed) {
        throw failure;
      }
      log.warn(
          "an after-commit action failed; its transaction is committed: {}",
          Passwords.masked(ErrorText.brief(failure)));
    }
    restoreAutoCommit();
  }

  /** Closes the driver's connection. The next call then fails, so the pool replaces it. */
  private void discardConnection() {
    try {
      Wrappers.discard(connection);
    } catch (SQLException | RuntimeException failure) {
      log.debug("a discarded connection did not close cleanly", failure);
    }
  }

  /** Druid unwraps even a connection that is back in the pool, where others may be using it. */
  private Connection ownPhysicalConnection() throws SQLException {
    if (connection.isClosed()) {
      throw new SQLException("the connection is closed");
    }
    return Wrappers.physical(connection);
  }

  /**
   * Rolls back ahead of the pool or framework, whose own statements would erase the server's
   * warning about changes that remain.
   */
  private void undoHandlers() {
    if (mayKeepChanges) {
      mayKeepChanges = false;
      try {
        hasKeptChanges = IncompleteRollback.occursInRollbackOf(ownPhysicalConnection());
      } catch (SQLException | RuntimeException failure) {
        log.debug("the warnings of a rollback could not be read", failure);
      }
    }
  }

  private void rollBack() {
    try {
      // Throws if the connection is lost. After a failed commit, Druid passes neither of the next
      // two calls on to the driver.
      var _ = connection.getAutoCommit();
      // A handler may have enabled auto-commit, in which mode JDBC does not allow a rollback.
      connection.setAutoCommit(false);
      handle.rollback();
    } catch (SQLException | JdbiException failure) {
      discardConnection(); // A driver may refuse the rollback, and keep the transaction open.
      runRollbackActions();
      throw new RollbackFailedException(failure);
    }
    restoreAutoCommit();
  }

  /**
   * Runs the remaining after-rollback actions of a transaction whose connection is closed. Jdbi
   * runs each of them once, within {@link Handle#rollback}, also if that fails.
   */
  private void runRollbackActions() {
    try {
      handle.rollback();
    } catch (RuntimeException failure) {
      log.debug("the rollback on a closed connection has failed", failure);
    }
  }

  private void restoreAutoCommit() {
    abortOpenCopy(); // An after-commit action can begin one.
    try {
      connection.setAutoCommit(wasAutoCommit);
    } catch (SQLException failure) {
      log.debug("the connection was lost after its transaction had ended", failure);
    }
  }

  /**
   * Thrown if a rollback fails. The connection is then closed, so the database rolls the
   * transaction back by itself.
   */
  private static final class RollbackFailedException extends TransactionException {
    private static final long serialVersionUID = 1L;

    RollbackFailedException(Exception cause) {
      super("the transaction cannot roll back", cause);
    }
  }
}
