package dev.lanekeeper.worker.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.worker.effect.EffectResult;
import dev.lanekeeper.worker.store.IncomingMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * What this process remembers of one message from one attempt to the next. Correctness never rests
 * on it. Not thread-safe: it belongs to the one thread that works on the message at the time.
 */
public final class ProcessingState {
  private final BooleanSupplier isOurs;
  private final Supplier<Duration> sinceDelivery;
  private @Nullable DedupKey dedupKey;
  private boolean cautious;
  private boolean alone;
  private boolean refused;
  private boolean tooLarge;
  private volatile boolean partlyApplied;
  private int current;
  private boolean reachedHandler;
  private int used;
  private int environmentFailures;
  private @Nullable RecordedAttempt recorded;
  private @Nullable EffectResult effect;
  private @Nullable CutOffs cutOffs;
  private @Nullable String lastError;

  /** An attempt that is recorded and was not used up. */
  record RecordedAttempt(Candidate candidate, int number) {
    void release(Handle handle, String process) {
      candidate.attempts().release(handle, number, process);
    }
  }

  /**
   * For a message that nobody can take away.
   *
   * @param cautious whether a process that died may have started the message before
   */
  public ProcessingState(boolean cautious) {
    this(cautious, () -> true, () -> Duration.ZERO);
  }

  /**
   * For a delivered message.
   *
   * @param cautious whether a process that died may have started the message before
   * @param isOurs whether the broker still keeps the message for us
   * @param sinceDelivery how long ago the message was delivered
   */
  public ProcessingState(
      boolean cautious, BooleanSupplier isOurs, Supplier<Duration> sinceDelivery) {
    this.cautious = cautious;
    this.isOurs = isOurs;
    this.sinceDelivery = sinceDelivery;
  }

  Duration sinceDelivery() {
    return sinceDelivery.get();
  }

  /** Whether the broker still keeps the message for us. */
  public boolean isOurs() {
    return isOurs.getAsBoolean();
  }

  /** Asked right before the handler starts, since the transaction may have waited for a lock. */
  void requireOurs() {
    if (!isOurs()) {
      throw new LostLeaseException();
    }
  }

  /** Whether no attempt was made, and no process that died can have made one. */
  public boolean mayShare() {
    return !alone && !cautious && current == 0;
  }

  /** From now on the message shares a transaction with no other. */
  void goAlone() {
    alone = true;
  }

  /** The fast path has found that the message is not next, so another try would be in vain. */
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

  /** Whether this is the state of that message; a new one becomes that of the first it sees. */
  boolean isOf(IncomingMessage message) {
    if (dedupKey == null) {
      dedupKey = message.message().dedupKey();
    }
    return dedupKey.equals(message.message().dedupKey());
  }

  /**
   * Whether the next attempt has to be recorded before the handler runs: a crash may have happened,
   * or nobody will deliver the message again.
   */
  boolean needsRecord(IncomingMessage message) {
    return (cautious || message.isHeld()) && recorded == null;
  }

  /** The attempt that is made, or was made last; 0 before the first. */
  int current() {
    return current;
  }

  void begin(int attempt) {
    current = attempt;
    reachedHandler = false;
  }

  /** Nothing is left of the attempt that was begun. */
  void undo() {
    current = 0;
  }

  /** From now on a failure may be the handler's. */
  void reachHandler() {
    reachedHandler = true;
  }

  boolean hasReachedHandler() {
    return reachedHandler;
  }

  /** How many attempts this process knows to be used up. */
  public int used() {
    return used;
  }

  /** An attempt failed: the next one has another number, and is recorded first. */
  void use(int attempt, String error) {
    lastError = error;
    used = Math.max(used, attempt);
    released();
    environmentFailures = 0;
    cautious = true;
  }

  /** How the last attempt that this process knows of failed. */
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

  /** The message's effect outside the database, once it has happened. */
  Optional<EffectResult> effect() {
    return Optional.ofNullable(effect);
  }

  /** The effect, if it has happened and is not on record. */
  Optional<EffectResult> unrecordedEffect() {
    return effect().filter(happened -> !happened.isOnRecord());
  }

  /** No later attempt makes the effect again. */
  void effectHappened(EffectResult result) {
    effect = result;
  }

  /** Somebody else decides about the effect. */
  void forgetEffect() {
    effect = null;
  }

  /** How often in a row the database has cut this message's transactions off for their length. */
  CutOffs cutOffs() {
    if (cutOffs == null) {
      cutOffs = new CutOffs();
    }
    return cutOffs;
  }

  /** Counts a failure of the environment, and returns how many there were in a row. */
  int environmentFailed() {
    environmentFailures++;
    return environmentFailures;
  }
}
