package dev.lanekeeper.core.store.effect;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * The stored state of an effect: a call to another service for one message. Before calling, a
 * process claims the effect, which excludes other processes for a limited time. Immutable.
 *
 * @param epoch a fencing token that increases with each claim, and when the outcome is declared
 *     unknown
 * @param owner the name of the process that claimed it last
 * @param claimLeft the remaining time of an active claim, by the database's clock
 * @param result what the call returned, when it is done
 */
public record Effect(
    EffectState state,
    long epoch,
    String owner,
    Optional<Duration> claimLeft,
    Optional<String> result) {

  /** Returns whether the effect is in progress or has an unknown result. */
  public boolean isOpen() {
    return state == EffectState.UNKNOWN || state == EffectState.IN_PROGRESS;
  }

  static Effect read(ResultSet row) throws SQLException {
    EffectState state = EffectState.ofLabel(row.getString("state"));
    Duration left =
        Duration.between(
            row.getTimestamp("now").toInstant(), row.getTimestamp("claimed_until").toInstant());
    boolean isAlive = state == EffectState.IN_PROGRESS && left.compareTo(Duration.ZERO) > 0;
    return new Effect(
        state,
        row.getLong("epoch"),
        row.getString("owner"),
        isAlive ? Optional.of(left) : Optional.empty(),
        Optional.ofNullable(row.getString("result")));
  }
}
