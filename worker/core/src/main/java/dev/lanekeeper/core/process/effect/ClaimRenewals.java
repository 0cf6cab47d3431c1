package dev.lanekeeper.core.process.effect;

import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.Effects;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jdbi.v3.core.Jdbi;

/**
 * Renews the claims of running calls that have no time limit. A claim can then be short, so that
 * its message continues soon after a crash. Also renews those of finished calls whose result waits
 * for a connection. Thread-safe; one thread at a time calls {@link #renew}.
 */
public final class ClaimRenewals {
  /** How often {@link #renew} must be called. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  private record Claim(EffectKey key, long epoch) {}

  private final Map<Claim, Duration> kept = new ConcurrentHashMap<>();
  private volatile Set<Claim> keptBefore = Set.of();

  /** Makes a call, and keeps its claim until the call ends. */
  public <T> T during(EffectKey key, long epoch, Duration duration, Callable<T> call)
      throws Exception {
    Claim claim = new Claim(key, epoch);
    kept.put(claim, duration);
    try {
      return call.call();
    } finally {
      kept.remove(claim);
    }
  }

  /** Keeps the claim of a finished call until {@link #recorded} is called. */
  public void untilRecorded(EffectResult result, Duration duration) {
    kept.put(claimOf(result), duration);
  }

  /** Ends the renewals for a result that is stored, or whose claim is lost. */
  public void recorded(EffectResult result) {
    kept.remove(claimOf(result));
  }

  private static Claim claimOf(EffectResult result) {
    return new Claim(EffectKey.of(result.message()), result.epoch());
  }

  /**
   * Renews the claims that were also kept an interval ago. Quick calls cost no statement. Each
   * renewal has its own handle, so that heartbeats can use the connection in between.
   */
  public void renew(Jdbi jdbi) {
    Map<Claim, Duration> due = new HashMap<>(kept);
    due.keySet().retainAll(keptBefore);
    keptBefore = Set.copyOf(kept.keySet());
    due.forEach((claim, duration) ->
        jdbi.useHandle(
            handle -> new Effects().renew(handle, claim.key(), claim.epoch(), duration)));
  }
}
