package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.WorkerCrashes;
import dev.lanekeeper.core.store.consumer.WorkerCrashes.Peer;
import dev.lanekeeper.core.store.deferred.DeferredClaims;
import dev.lanekeeper.core.store.effect.CallClaims;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides that other workers are gone, and frees what they held. The verdict only saves waiting:
 * the lock on a group's row still orders a worker that was suspected wrongly, and its next
 * heartbeat refutes the verdict. A worker whose own heartbeats were late judges no other, so that
 * an outage expels none. One thread runs this task; any thread may read its results.
 */
final class PeerWatch {
  private static final Logger log = LoggerFactory.getLogger(PeerWatch.class);

  static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final Duration QUIET_INTERVAL = Duration.ofSeconds(5);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(8);

  /** The limit if the broker has lost the worker's connection too. */
  private static final Duration MAX_DISCONNECTED_SILENCE = Duration.ofSeconds(2);

  /**
   * The silence after which a crash is assumed without a verdict, as when the own heartbeats of the
   * judging worker are late.
   */
  private static final Duration SUSPICIOUS_SILENCE = Duration.ofSeconds(10);

  /** A verdict must outlast the two minutes for which a broker lists a frozen client. */
  private static final Duration MIN_VERDICT_TIME = Duration.ofMinutes(3);

  private final WorkerCrashes crashes = new WorkerCrashes();
  private final Jdbi jdbi;
  private final String consumerGroup;
  private final String id;
  private final Member member;
  private final Duration cautiousStart;
  private final LongSupplier nanoTime;
  private final Set<String> freed = new HashSet<>();
  private final Set<String> ended = new HashSet<>();
  private Optional<Instant> ownVerdict = Optional.empty();
  private long checkedAt;
  private long checkedChanges;
  private boolean hasMissingWorkers;
  private boolean hasReportedRefusal;
  private volatile Set<String> crashed = Set.of();
  private volatile Set<String> gone = Set.of();

  /**
   * Creates the task.
   *
   * @param cautiousStart how long after a crash its messages may be redelivered; zero to suspect
   *     none
   */
  PeerWatch(Jdbi jdbi, Member member, Duration cautiousStart, LongSupplier nanoTime) {
    this.jdbi = jdbi;
    this.consumerGroup = member.consumerGroup();
    this.id = member.id();
    this.member = member;
    this.cautiousStart = cautiousStart;
    this.nanoTime = nanoTime;
  }

  /** Returns the ids of the workers that a message may have crashed recently. */
  Set<String> crashed() {
    return crashed;
  }

  /**
   * Returns the ids of the workers that are gone; none while this worker's knowledge may be
   * outdated.
   */
  Set<String> gone() {
    return member.isSteadyFor(Duration.ZERO) ? gone : Set.of();
  }

  /** Returns whether a check is due although no worker is known to be silent. */
  boolean isDue() {
    return nanoTime.getAsLong() - checkedAt >= QUIET_INTERVAL.toNanos()
        && (hasMissingWorkers || !member.isCovered() || member.changes() != checkedChanges);
  }

  /**
   * Judges the other workers.
   *
   * @param isDisconnected whether the broker is known to have no connection to the worker with this
   *     id
   */
  void check(Predicate<String> isDisconnected) {
    long changes = member.changes();
    checkedAt = nanoTime.getAsLong();
    jdbi.useHandle(handle -> {
      List<Peer> all = crashes.unstopped(handle, consumerGroup);
      all.stream()
          .filter(peer -> peer.id().equals(id))
          .findFirst()
          .ifPresent(self -> check(handle, self, all, isDisconnected));
    });
    checkedChanges = changes;
  }

  private void check(Handle handle, Peer self, List<Peer> all, Predicate<String> isDisconnected) {
    reportOwnVerdict(self);
    boolean startedRecently = self.startedAt().plus(cautiousStart).isAfter(self.readAt());
    Set<String> nowGone = new HashSet<>();
    Set<String> nowCrashed = new HashSet<>();
    for (Peer peer : all.stream().filter(other -> !other.equals(self)).toList()) {
      if (peer.isGone() || (isOverdue(peer, isDisconnected) && declareGone(handle, peer))) {
        nowGone.add(peer.id());
      }
      boolean isMissing =
          nowGone.contains(peer.id())
              || peer.isSilentFor(SUSPICIOUS_SILENCE)
              || !peer.heartbeatAt().isAfter(self.startedAt());
      // No message has crashed an idle worker, and suspects would each need their own transaction.
      if (isMissing && !peer.wasIdle() && (startedRecently || !peer.isSilentFor(cautiousStart))) {
        nowCrashed.add(peer.id());
      } else if (peer.isSilentFor(MIN_VERDICT_TIME)) {
        crashes.markLost(handle, consumerGroup, peer);
      }
    }
    // In this order, so that the messages of a queue that is taken over are suspects.
    crashed = Set.copyOf(nowCrashed);
    gone = Set.copyOf(nowGone);
    hasMissingWorkers =
        self.isGone() // Until its next heartbeat, after which a check reports the return.
            || !crashed.isEmpty()
            || !gone.isEmpty()
            || all.stream().anyMatch(peer -> peer.isSilentFor(SUSPICIOUS_SILENCE));
    freeClaims(handle);
    freeCalls(handle, all, isDisconnected);
  }

  private boolean isOverdue(Peer peer, Predicate<String> isDisconnected) {
    boolean isSteady = member.isSteadyFor(MAX_SILENCE);
    // A worker that has just started cannot rule out a recent outage, and needs the broker's
    // evidence.
    boolean hasLeftBroker =
        (isSteady || member.wasAlwaysSteady()) && peer.receives() && isDisconnected.test(peer.id());
    return peer.beatsEachSecond()
        && (hasLeftBroker
            ? peer.isSilentFor(MAX_DISCONNECTED_SILENCE)
            : isSteady && peer.isSilentFor(MAX_SILENCE));
  }

  private boolean declareGone(Handle handle, Peer peer) {
    endTransactions(handle, peer); // First, because one of them may have locked its row.
    boolean isDeclared = crashes.declareGone(handle, consumerGroup, peer);
    if (isDeclared) {
      LogEvent.WORKER_GONE
          .line()
          .log(
              "the worker on {} (process {}) has stopped reporting; the others take over its work",
              peer.host(),
              peer.processId());
    }
    return isDeclared;
  }

  /** The open transactions of a frozen worker keep their groups locked. */
  private void endTransactions(Handle handle, Peer peer) {
    SessionMark mark = SessionMark.of(peer.id());
    if (mark.equals(SessionMark.of(id))) {
      return;
    }
    try {
      mark.endStalledSessions(handle.getConnection());
    } catch (SQLException failure) {
      log.atLevel(hasReportedRefusal ? Level.DEBUG : Level.WARN)
          .log(
              "cannot end the transactions of a worker that is gone, so their groups wait for"
                  + " "
                  + ConnectionSettings.IDLE_IN_TRANSACTION_TIMEOUT
                  + ". All workers need the same database user: {}",
              ErrorText.brief(failure));
      hasReportedRefusal = true;
    }
  }

  /** Effects keep their claims, because their calls may still be running. */
  private void freeClaims(Handle handle) {
    freed.retainAll(gone);
    for (String worker : gone) {
      // One try is enough: if a frozen worker has locked its claims, they expire.
      if (freed.add(worker)) {
        DeferredClaims claims = new DeferredClaims(consumerGroup, worker);
        claims.release(handle, claims.list(handle).keySet());
      }
    }
  }

  /**
   * A listener's call commits by itself, so only the end of its process frees it. A frozen process
   * keeps its connection to the broker.
   */
  private void freeCalls(Handle handle, List<Peer> peers, Predicate<String> isDisconnected) {
    ended.retainAll(gone);
    for (Peer peer : peers) {
      String worker = peer.id();
      if (gone.contains(worker)
          && !ended.contains(worker)
          && peer.receives()
          && isDisconnected.test(worker)) {
        CallClaims.expire(handle, consumerGroup, worker);
        ended.add(worker);
      }
    }
  }

  private void reportOwnVerdict(Peer self) {
    if (!self.isGone() && self.goneAt().isPresent() && !self.goneAt().equals(ownVerdict)) {
      ownVerdict = self.goneAt();
      LogEvent.WORKER_RETURNED
          .line()
          .log(
              "this worker was declared gone, because its heartbeats were late; it has joined again");
    }
  }
}
