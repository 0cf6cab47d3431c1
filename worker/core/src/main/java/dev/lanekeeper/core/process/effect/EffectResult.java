package dev.lanekeeper.core.process.effect;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.Effects;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * The result of an effect (a handler's call to an external service), which may not be recorded yet.
 * Immutable.
 *
 * @param epoch the number of the claim (the exclusive right to make the call) under which the
 *     result is to be recorded
 */
public record EffectResult(Message message, Source source, long epoch, Optional<String> result) {
  private static final Effects EFFECTS = new Effects();

  /** Where the result came from. */
  public enum Source {
    /** The database already had the result. */
    RECORD,
    /** This process made the call. */
    CALL,
    /** The handler's {@code reconcile} reported the result. */
    RECONCILIATION
  }

  private EffectKey key() {
    return EffectKey.of(message);
  }

  /**
   * Records the effect as done. Idempotent, because an earlier commit may have succeeded although
   * it reported an error.
   *
   * @return false if another process has changed the effect's state; changes that rely on this
   *     result must then be rolled back
   */
  public boolean record(Handle handle) {
    return switch (source) {
      case RECORD -> true;
      case CALL ->
          EFFECTS.markDone(handle, key(), epoch, result) || EFFECTS.isDone(handle, key(), epoch);
      case RECONCILIATION ->
          EFFECTS.resolveAsDone(handle, key(), epoch, result)
              || EFFECTS.isDone(handle, key(), epoch);
    };
  }
}
