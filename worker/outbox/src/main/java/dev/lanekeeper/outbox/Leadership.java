package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.DurationText;
import java.util.OptionalLong;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether this outbox relay is the active one for its topic, and logs each change. Only the
 * active relay, which holds a claim in the database, sends the topic's outbox rows. Not
 * thread-safe.
 */
final class Leadership {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);

  private final OutboxDatabase database;
  private final RelaySettings settings;
  private final RelayClaim claim;
  private final IdleTimer idleTimer;
  private OptionalLong epoch = OptionalLong.empty();
  private boolean loggedStandby;
  private boolean loggedActive;
  private boolean isInOutage;
  private long takeovers;

  /**
   * @param holder the unique id of this process
   */
  Leadership(OutboxDatabase database, RelaySettings settings, String holder, IdleTimer idleTimer) {
    this.database = database;
    this.settings = settings;
    this.claim =
        new RelayClaim(settings.topic(), holder, settings.selector(), settings.claimDuration());
    this.idleTimer = idleTimer;
  }

  /** Acquires or renews the claim, and returns whether this relay holds it. */
  boolean acquire() throws UnreachableException {
    RelayClaim.Result result;
    try {
      result = database.execute(claim::acquire);
    } catch (ProgramException refusal) {
      new FailedSends(database, settings.topic()).add(1, refusal.getMessage());
      throw refusal;
    }
    if (result instanceof RelayClaim.Held held) {
      becomeActive(held.epoch());
      return true;
    }
    if (result instanceof RelayClaim.HeldByAnother) {
      standBy();
    }
    return false;
  }

  private void becomeActive(long newEpoch) {
    if (epoch.isEmpty() || epoch.getAsLong() != newEpoch) {
      loggedActive = false;
      takeovers++;
      idleTimer.restart();
      loggedStandby = false;
    }
    epoch = OptionalLong.of(newEpoch);
    if (!loggedActive && !isInOutage) {
      log.info("relaying topic {}, epoch {}", settings.topic(), newEpoch);
      loggedActive = true;
    }
  }

  private void standBy() {
    if (isInOutage) {
      epoch = OptionalLong.empty();
    } else if (epoch.isPresent()) {
      onClaimLost();
    } else if (!loggedStandby) {
      log.info("another relay of topic {} is active; waiting", settings.topic());
      loggedStandby = true;
    }
  }

  private void onClaimLost() {
    log.warn(
        "another relay of topic {} has taken over, because this one did not renew its claim for"
            + " longer than {}. Both may have sent the same messages",
        settings.topic(),
        DurationText.of(settings.claimDuration()));
    epoch = OptionalLong.empty();
    loggedStandby = true;
  }

  /** Returns whether this relay held the claim at its last attempt. */
  boolean isActive() {
    return epoch.isPresent();
  }

  /** Returns how often this relay has become active. */
  long takeovers() {
    return takeovers;
  }

  /**
   * Releases the claim after a failed send. Changes are not logged until {@link #endOutage},
   * because the relays take turns while the broker is down for all.
   */
  void handOver() {
    // A send also times out if this process was frozen, and has lost its claim for that reason.
    if (!release() && !isInOutage) {
      onClaimLost();
    }
    isInOutage = true;
  }

  void endOutage() {
    isInOutage = false;
  }

  /**
   * Releases the claim, so that another relay can take over at once. Returns false if one has
   * already done so.
   */
  boolean release() {
    if (epoch.isPresent()) {
      try {
        return database
            .open()
            .jdbi()
            .withHandle(handle -> claim.release(handle, epoch.getAsLong()));
      } catch (JdbiException | ProgramException failure) {
        log.debug("the claim could not be released; it ends by itself", failure);
      }
    }
    return true;
  }
}
