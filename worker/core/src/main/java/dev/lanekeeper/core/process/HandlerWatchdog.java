package dev.lanekeeper.core.process;

import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.MessageGroups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports handlers that hang, and fails their attempts. Thread-safe; one thread calls {@link
 * #check} every second.
 */
public final class HandlerWatchdog {

  private static final Logger log = LoggerFactory.getLogger(HandlerWatchdog.class);

  /** The number of unresponsive handler threads at which the process must be restarted. */
  private static final int MAX_STUCK_THREADS = 16;

  private static final int PROBE_TIMEOUT_SECONDS = 1;

  /** How long one check waits for all the attempts that it ends. */
  private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The number of checks after which a handler in one statement is reported. The lock timeout does
   * not cover this: a second connection of the handler has none.
   */
  private static final int LOCK_WAIT_CHECKS = 6;

  /**
   * The time limits of a handler.
   *
   * @param reportAfter the time after which the handler counts as hanging. From then on, the
   *     attempt also fails if the database has ended its transaction
   * @param timeout the time after which the attempt fails
   */
  public record Limits(Duration reportAfter, Duration timeout) {

    private static final Duration REPORT_AFTER = Duration.ofMinutes(1);

    public static Limits of(Duration timeout) {
      return new Limits(REPORT_AFTER, timeout);
    }
  }

  /**
   * How a handler is called.
   *
   * @param externalTime how long its call to another service may take; empty in a transaction
   * @param abort ends the handler's transaction
   */
  record Call(HandlerThread thread, Optional<Duration> externalTime, Consumer<Throwable> abort) {}

  private final Set<RunningHandler> running = ConcurrentHashMap.newKeySet();
  private final MessageGroups groups = new MessageGroups();
  private final ProcessingScope scope;

  HandlerWatchdog(ProcessingScope scope) {
    this.scope = scope;
  }

  /**
   * Monitors the handler calls of one thread. Each stays monitored until the next one or {@link
   * #end}, because the worker's own calls wait for whatever it has left open on the connection. Not
   * thread-safe.
   */
  final class Watch {
    private final Call call;
    private @Nullable RunningHandler latest;

    private Watch(Call call) {
      this.call = call;
    }

    <T> T run(Attempt attempt, Callable<T> code) throws Exception {
      end();
      RunningHandler handler =
          new RunningHandler(attempt.incoming(), call, scope.nanoTime().getAsLong());
      latest = handler;
      running.add(handler);
      boolean hasThrown = true;
      try {
        T result = call.thread().slot().time(() -> HandlerCode.guarded(code));
        hasThrown = false;
        return result;
      } finally {
        handler.leaveHandler(hasThrown);
      }
    }

    /** Ends the monitoring, and throws as {@link RunningHandler#finish} does. Idempotent. */
    void end() {
      if (latest != null) {
        running.remove(latest);
        latest.finish();
      }
    }
  }

  /** Returns a watch, which the caller must end. */
  Watch watch(Call call) {
    return new Watch(call);
  }

  /** Runs a handler's code outside a transaction, and monitors its duration. */
  <T> T watch(Attempt attempt, Call call, Callable<T> code) throws Exception {
    Watch watch = watch(call);
    try {
      return watch.run(attempt, code);
    } finally {
      watch.end();
    }
  }

  /** Checks all running handlers. May wait for the database. */
  public void check(Limits limits) {
    Deadline aborts = Deadline.after(ABORT_TIMEOUT, scope.nanoTime());
    running.stream()
        .filter(handler -> !handler.isOverdue())
        .forEach(handler -> check(handler, limits, aborts));
  }

  private void check(RunningHandler handler, Limits limits, Deadline aborts) {
    long now = scope.nanoTime().getAsLong();
    if (handler.isInTransaction()
        && handler.age(now).toSeconds() >= 1
        && handler.sampleStatement() == LOCK_WAIT_CHECKS) {
      Throwable stack =
          handler.snapshot("a statement has not returned for " + LOCK_WAIT_CHECKS + " s");
      scope.report(listener -> listener.waitsForLock(handler.incoming().decoded(), stack));
    }
    if (handler.exceeds(limits.reportAfter(), now)) {
      report(handler);
    }
    if (handler.exceeds(limits.timeout(), now)) {
      timeOut(
          handler,
          StoredAdvice.HANDLER_TIMEOUT + " (" + DurationText.of(limits.timeout()) + ")",
          aborts);
    } else if (handler.isInTransaction()
        && handler.isHanging()
        && isUnlocked(handler.incoming().key())) {
      timeOut(handler, StoredAdvice.TRANSACTION_ENDED.toString(), aborts);
    }
  }

  /** Uses another thread, because a driver's {@code abort} can wait for a frozen server. */
  private void timeOut(RunningHandler handler, String reason, Deadline deadline) {
    report(handler);
    handler.markOverdue();
    BoundedClose.close(() -> handler.timeOut(reason), deadline.remaining());
  }

  private void report(RunningHandler handler) {
    if (running.contains(handler) && handler.markHanging()) {
      Throwable stack =
          handler.snapshot(
              "the handler has been running for "
                  + handler.age(scope.nanoTime().getAsLong()).toSeconds()
                  + " s");
      scope.report(listener -> listener.handlerHangs(handler.incoming().decoded(), stack));
    }
  }

  /**
   * Returns whether a message group's row can be locked. A handler's transaction holds that lock,
   * so success proves that the transaction has ended. Uses a separate connection, because a query
   * on the handler's connection would restart that connection's idle timeout.
   */
  private boolean isUnlocked(GroupKey key) {
    try {
      return MessageTransaction.call(
          scope.jdbi(),
          transaction -> {
            transaction.setRollbackOnly();
            transaction
                .handle()
                .getConfig(SqlStatements.class)
                .setQueryTimeout(PROBE_TIMEOUT_SECONDS);
            groups.lock(transaction.handle(), key);
            return true;
          });
    } catch (RuntimeException locked) {
      log.debug("{} is still locked", key, locked);
      return false;
    }
  }

  /** Returns the messages whose handlers hang, including those whose attempts have failed. */
  public List<RawMessage> hanging() {
    return running.stream()
        .filter(RunningHandler::isHanging)
        .map(handler -> handler.incoming().raw())
        .toList();
  }

  /**
   * Returns whether the number of threads that are stuck in timed-out handlers requires a restart.
   */
  public boolean hasLostTooManyThreads() {
    return running.stream().filter(RunningHandler::hasTimedOut).count() >= MAX_STUCK_THREADS;
  }

  /** Runs the code, and reports its start and duration to each listener. */
  <T> T timed(Callable<T> code) throws Exception {
    scope.report(ProcessListener::handlerStarted);
    long startedAt = scope.nanoTime().getAsLong();
    try {
      return code.call();
    } finally {
      Duration duration = Duration.ofNanos(scope.nanoTime().getAsLong() - startedAt);
      scope.report(listener -> listener.handlerEnded(duration));
    }
  }
}
