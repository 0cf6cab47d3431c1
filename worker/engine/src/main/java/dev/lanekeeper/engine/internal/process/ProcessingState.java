package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.engine.internal.process.effect.EffectResult;
import dev.lanekeeper.engine.internal.process.failure.HandlerTimeoutException;
import dev.lanekeeper.engine.internal.store.DeferredCopy;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The state of one message between its attempts in this process. Not thread-safe: one thread works
 * on a message at a time.
 */
public final class ProcessingState {
  private final BooleanSupplier hasLease;
  private final Supplier<Duration> sinceDelivery;
  private @Nullable DedupKey dedupKey;
  private boolean mayBeRetry;
  private boolean excludedFromSharing;
  private boolean fastPathRefused;
  private boolean tooLarge;
  private volatile boolean partlyApplied;
  private int currentAttempt;
  private boolean handlerStarted;
  private int failedAttempts;
  private int environmentFailures;
  private @Nullable RecordedAttempt recorded;
  private @Nullable EffectResult effect;
  private @Nullable TimeoutStreak timeoutStreak;
  private @Nullable String lastError;
  private HandlerSlot slot = HandlerSlot.NONE;
  private @Nullable HandlerTimeoutException timeout;
  private volatile @Nullable DeferredCopy deferredCopy;
  private volatile boolean deferred;

  /**
   * An attempt whose start is recorded in the database. Releasing it undoes that record, so that
   * the attempt does not count toward the maximum number of attempts.
   */
  record RecordedAttempt(Candidate candidate, int number) {
    void release(Handle handle, String process) {
      candidate.attempts().release(handle, number, process);
    }
  }

  /**
   * Creates the state of a message that comes from the database, and so needs no lease (invisible
   * time) from the broker.
   *
   * @param mayBeRetry whether the message may already have been attempted, such as by a worker that
   *     crashed
   */
  public ProcessingState(boolean mayBeRetry) {
    this(mayBeRetry, () -> true, () -> Duration.ZERO);
  }

  /**
   * Creates the state of a delivered message.
   *
   * @param mayBeRetry whether the message may already have been attempted, such as by a worker that
   *     crashed
   * @param hasLease whether this worker still has the message's lease
   * @param sinceDelivery how long ago the message was delivered
   */
  public ProcessingState(
      boolean mayBeRetry, BooleanSupplier hasLease, Supplier<Duration> sinceDelivery) {
    this.mayBeRetry = mayBeRetry;
    this.hasLease = hasLease;
    this.sinceDelivery = sinceDelivery;
  }

  Duration sinceDelivery() {
    return sinceDelivery.get();
  }

  /** Returns whether the message has a valid lease, or needs none because it is deferred. */
  public boolean hasLease() {
    return deferred || hasLease.getAsBoolean();
  }

  /**
   * Returns the deferred copy: the message's row in the table of deferred messages, which may not
   * be committed yet.
   */
  public Optional<DeferredCopy> deferredCopy() {
    return Optional.ofNullable(deferredCopy);
  }

  long deferredPosition() {
    DeferredCopy copy = deferredCopy;
    return copy == null ? DeferredCopy.LAST_POSITION : copy.position();
  }

  /** Sets or clears the deferred copy. Any thread may call this, also during an attempt. */
  public void setDeferredCopy(@Nullable DeferredCopy copy) {
    deferredCopy = copy;
  }

  /** Records that the deferred copy is committed. Any thread may call this. */
  public void markDeferred() {
    deferred = true;
  }

  public boolean isDeferred() {
    return deferred;
  }

  /** Sets the next attempt's resources: its thread and its permit to use a database connection. */
  public void setSlot(HandlerSlot next) {
    slot = next;
  }

  HandlerSlot slot() {
    return slot;
  }

  /**
   * Stores the exception of an attempt that timed out. The attempt's thread may still hang, so
   * another thread handles the failure.
   */
  void timedOut(HandlerTimeoutException failure) {
    timeout = failure;
  }

  void throwIfTimedOut() {
    HandlerTimeoutException failure = timeout;
    timeout = null;
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * Returns whether the last failure was caused by the environment, such as an unavailable
   * database, rather than by the message.
   */
  public boolean waitsForEnvironment() {
    return environmentFailures > 0;
  }

  /** Throws if the lease has ended, which can happen while the transaction waits for a lock. */
  void requireLease() {
    if (!hasLease()) {
      throw new LostLeaseException();
    }
  }

  /**
   * Returns whether the message may share a transaction with others. Only first attempts may do so.
   */
  public boolean mayShare() {
    return !excludedFromSharing && !mayBeRetry && currentAttempt == 0;
  }

  /** Excludes the message from shared transactions. */
  void excludeFromSharing() {
    excludedFromSharing = true;
  }

  /**
   * Records that the message did not qualify for the fast path, the database shortcut for messages
   * that are new and next in their group. Later attempts skip that path.
   */
  void skipFastPath() {
    fastPathRefused = true;
  }

  boolean mayTakeFastPath() {
    return !fastPathRefused;
  }

  /** Records that the message's body exceeds the database's maximum statement size. */
  void markTooLarge() {
    tooLarge = true;
  }

  boolean isTooLarge() {
    return tooLarge;
  }

  /**
   * Records that the message is held because its handler may have committed part of its changes.
   * Any thread may call this.
   */
  void markPartlyApplied() {
    partlyApplied = true;
  }

  boolean isPartlyApplied() {
    return partlyApplied;
  }

  /**
   * Returns whether this state belongs to the given message. The state for a held message is
   * created before the message is read, so the first call remembers the given message as the owner,
   * and returns true.
   */
  boolean bindOrMatches(IncomingMessage message) {
    if (dedupKey == null) {
      dedupKey = message.message().dedupKey();
    }
    return dedupKey.equals(message.message().dedupKey());
  }

  /**
   * Returns whether the next attempt must be recorded in the database before the handler runs, so
   * that it counts even if the worker crashes. This is necessary after a failed attempt or a
   * possible crash, and for held messages, for which no redelivery would reveal a crash.
   */
  boolean needsRecord(IncomingMessage message) {
    return (mayBeRetry || message.isHeld()) && recorded == null;
  }

  /** Returns the number of the current or last attempt; 0 before the first. */
  int currentAttempt() {
    return currentAttempt;
  }

  void begin(int attempt) {
    currentAttempt = attempt;
    handlerStarted = false;
  }

  /** Discards an attempt whose shared transaction was rolled back. */
  void undo() {
    currentAttempt = 0;
  }

  /**
   * Records that the handler has started. If the attempt fails before this call, the handler is not
   * the cause.
   */
  void markHandlerStarted() {
    handlerStarted = true;
  }

  boolean hasHandlerStarted() {
    return handlerStarted;
  }

  /** Returns the number of failed attempts that this process knows of. */
  public int failedAttempts() {
    return failedAttempts;
  }

  /** Counts a failed attempt. All later attempts are recorded before they start. */
  void recordFailure(int attempt, String error) {
    lastError = error;
    failedAttempts = Math.max(failedAttempts, attempt);
    released();
    environmentFailures = 0;
    mayBeRetry = true;
  }

  /** Returns the error of the last failed attempt in this process. */
  Optional<String> lastError() {
    return Optional.ofNullable(lastError);
  }

  Optional<RecordedAttempt> recorded() {
    return Optional.ofNullable(recorded);
  }

  void recorded(Candidate candidate, int attempt) {
    recorded = new RecordedAttempt(candidate, attempt);
  }

  void released() {
    recorded = null;
  }

  /** Returns the message's effect (its call to an external service), if it has happened. */
  Optional<EffectResult> effect() {
    return Optional.ofNullable(effect);
  }

  /** Returns the effect if it has happened but is not yet recorded in the database. */
  Optional<EffectResult> unrecordedEffect() {
    return effect().filter(happened -> !happened.isRecorded());
  }

  /** Keeps the result of the effect, so that later attempts do not repeat the call. */
  void effectHappened(EffectResult result) {
    effect = result;
  }

  /** Discards the result of the effect, because another process has taken over the call. */
  void forgetEffect() {
    effect = null;
  }

  /** Returns the counter of this message's consecutive timeouts. */
  TimeoutStreak timeoutStreak() {
    if (timeoutStreak == null) {
      timeoutStreak = new TimeoutStreak();
    }
    return timeoutStreak;
  }

  /** Counts a failure of the environment, and returns how many there were in a row. */
  int environmentFailed() {
    environmentFailures++;
    return environmentFailures;
  }
}
