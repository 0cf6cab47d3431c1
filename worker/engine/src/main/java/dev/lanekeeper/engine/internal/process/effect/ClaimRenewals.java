package dev.lanekeeper.engine.internal.process.effect;

import dev.lanekeeper.engine.internal.store.EffectKey;
import dev.lanekeeper.engine.internal.store.Effects;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jdbi.v3.core.Jdbi;

/**
 * Renews the claims of running calls that have no time limit. A claim can then be short, so that
 * its message continues soon after a crash. Thread-safe; one thread at a time calls {@link #renew}.
 */
public final class ClaimRenewals {

  /** How often {@link #renew} must be called. */
  public static final Duration INTERVAL = Duration.ofSeconds(2);

  private record Claim(EffectKey key, long epoch, Duration duration) {}

  private final Set<Claim> running = ConcurrentHashMap.newKeySet();
  private final Jdbi jdbi;
  private volatile Set<Claim> runningBefore = Set.of();

  public ClaimRenewals(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /** Makes a call, and keeps its claim until the call ends. */
  public <T> T during(EffectKey key, long epoch, Duration duration, Callable<T> call)
      throws Exception {
    Claim claim = new Claim(key, epoch, duration);
    running.add(claim);
    try {
      return call.call();
    } finally {
      running.remove(claim);
    }
  }

  /**
   * Renews the claims of the calls that also ran an interval ago. Quick calls cost no statement.
   */
  public void renew() {
    List<Claim> due = runningBefore.stream().filter(running::contains).toList();
    runningBefore = Set.copyOf(running);
    if (!due.isEmpty()) {
      jdbi.useTransaction(
          handle ->
              due.forEach(
                  claim ->
                      new Effects().renew(handle, claim.key(), claim.epoch(), claim.duration())));
    }
  }
}
