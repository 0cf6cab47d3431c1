package dev.lanekeeper.worker.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.worker.effect.EffectResult;
import dev.lanekeeper.worker.failure.HandlerTimeoutException;
import dev.lanekeeper.worker.store.DeferredCopy;
import dev.lanekeeper.worker.store.IncomingMessage;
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
  private boolean cautious;
  private boolean excludedFromSharing;
  private boolean refused;
  private boolean tooLarge;
  private volatile boolean partlyApplied;
  private int current;
  private boolean reachedHandler;
  private int used;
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
   * An attempt whose start is recorded in the database, but which can still be released so that it
   * does not count toward the limit.
   */
  record RecordedAttempt(Candidate candidate, int number) {
    void release(Handle handle, String process) {
      candidate.attempts().release(handle, number, process);
    }
  }

  /**
   * Creates the state of a stored message, which has no lease.
   *
   * @param cautious whether a process that died may have started the message before
   */
  public ProcessingState(boolean cautious) {
    this(cautious, () -> true, () -> Duration.ZERO);
  }

  /**
   * Creates the state of a delivered message.
   *
   * @param cautious whether a process that died may have started the message before
   * @param hasLease whether this worker still has the message's lease
   * @param sinceDelivery how long ago the message was delivered
   */
  public ProcessingState(
      boolean cautious, BooleanSupplier hasLease, Supplier<Duration> sinceDelivery) {
    this.cautious = cautious;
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
  void setDeferredCopy(@Nullable DeferredCopy copy) {
    deferredCopy = copy;
  }

  /** Records that the deferred copy is committed. Any thread may call this. */
  public void markDeferred() {
    deferred = true;
  }

  public boolean isDeferred() {
    return deferred;
  }

  /**
   * Sets the slot (the thread and its share of the connection pool) in which the next attempt runs.
   */
  public void runIn(HandlerSlot next) {
    slot = next;
  }

  HandlerSlot slot() {
    return slot;
  }

  /** Keeps the failure of an abandoned attempt for the thread that takes the message over. */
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

  /** Returns whether the message may share a transaction, which only a first attempt may. */
  public boolean mayShare() {
    return !excludedFromSharing && !cautious && current == 0;
  }

  /** Excludes the message from shared transactions. */
  void excludeFromSharing() {
    excludedFromSharing = true;
  }

  /**
   * Records that the message did not qualify for the fast path, the database shortcut for messages
   * that are new and next in their group. Later attempts skip that path.
   */
  void refuse() {
    refused = true;
  }

  boolean mayTakeFastPath() {
    return !refused;
  }

  /** Records that the database refuses statements with the body of this message. */
  void markTooLarge() {
    tooLarge = true;
  }

  boolean isTooLarge() {
    return tooLarge;
  }

  /** Records that the message is held as partly applied. Any thread may call this. */
  void markPartlyApplied() {
    partlyApplied = true;
  }

  boolean isPartlyApplied() {
    return partlyApplied;
  }

  /** Returns whether this state belongs to the message. The first call binds it to its argument. */
  boolean isOf(IncomingMessage message) {
    if (dedupKey == null) {
      dedupKey = message.message().dedupKey();
    }
    return dedupKey.equals(message.message().dedupKey());
  }

  /**
   * Returns whether the next attempt must be recorded before the handler runs. This is necessary
   * after a possible crash, and for held messages, which have no delivery count.
   */
  boolean needsRecord(IncomingMessage message) {
    return (cautious || message.isHeld()) && recorded == null;
  }

  /** Returns the number of the current or last attempt; 0 before the first. */
  int current() {
    return current;
  }

  void begin(int attempt) {
    current = attempt;
    reachedHandler = false;
  }

  /** Discards an attempt whose shared transaction was rolled back. */
  void undo() {
    current = 0;
  }

  /** Records that the handler has started, so that it may be the cause of a failure. */
  void reachHandler() {
    reachedHandler = true;
  }

  boolean hasReachedHandler() {
    return reachedHandler;
  }

  /** Returns the number of failed attempts that this process knows of. */
  public int used() {
    return used;
  }

  /** Counts a failed attempt. All later attempts are recorded before they start. */
  void use(int attempt, String error) {
    lastError = error;
    used = Math.max(used, attempt);
    released();
    environmentFailures = 0;
    cautious = true;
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

  /** Keeps the result of the effect, so that later attempts do not call again. */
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
