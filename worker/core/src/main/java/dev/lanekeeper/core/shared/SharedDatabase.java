package dev.lanekeeper.core.shared;

import dev.lanekeeper.common.jdbc.ReservedConnection;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.store.consumer.PendingWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One heartbeat and one poll for all consumers whose tables are in one schema. Their statements do
 * not grow with the number of consumers. Thread-safe.
 */
public final class SharedDatabase {
  private static final Logger log = LoggerFactory.getLogger(SharedDatabase.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Keeps the purge of an idle consumer within the hour after which its lag raises an alert. */
  private static final int MAX_TURNS = 50;

  private final List<Member> members = new CopyOnWriteArrayList<>();
  private final SqlDatabase database;
  private final boolean ownsPool;
  private final Jdbi polling;
  private final ReservedConnection reserved;
  private final SharedHeartbeat heartbeat;
  private boolean wereAllPaused;

  SharedDatabase(SqlDatabase database, boolean ownsPool, LongSupplier nanoTime) {
    this.database = database;
    this.ownsPool = ownsPool;
    this.polling = database.polling();
    this.reserved = database.reserve(nanoTime);
    this.heartbeat = new SharedHeartbeat(reserved.jdbi());
  }

  List<Scheduler.Job> schedule(Scheduler scheduler) {
    return List.of(
        scheduler.repeat(true, () -> INTERVAL, this::beat),
        scheduler.repeat(true, () -> INTERVAL, this::poll));
  }

  public void join(Member member) {
    members.add(member);
  }

  public void leave(Member member) {
    members.remove(member);
  }

  /** Returns the Jdbi instance for signs of life; see {@link ReservedConnection}. */
  public Jdbi reserved() {
    return reserved.jdbi();
  }

  /** Returns the Jdbi instance for periodic queries; see {@link SqlDatabase#polling}. */
  public Jdbi polling() {
    return polling;
  }

  /**
   * Returns whether an idle consumer does its routine work in this round. They take turns.
   *
   * @param minRounds the rounds between two runs, however few consumers there are
   */
  public boolean isRoutineDue(Member member, long round, int minRounds) {
    int rounds = Math.max(minRounds, Math.min(members.size(), MAX_TURNS));
    return (round + members.indexOf(member)) % rounds == 0;
  }

  private void beat() {
    List<Member> receiving = members.stream().filter(Member::isReceiving).toList();
    if (!receiving.isEmpty()) {
      heartbeat.beat(receiving);
    }
  }

  /**
   * Looks for work. A paused worker closes its connections, so that the database can be replaced.
   */
  private void poll() {
    List<Member> active = members.stream().filter(member -> !member.isPaused()).toList();
    boolean areAllPaused = ownsPool && active.isEmpty() && !members.isEmpty();
    if (areAllPaused) {
      reserved.setKept(false);
      database.closeIdleConnections();
    } else if (wereAllPaused) {
      reserved.setKept(true);
      database.keepConnections();
    }
    wereAllPaused = areAllPaused;
    if (!active.isEmpty()) {
      findWork(active);
    }
  }

  private void findWork(List<Member> active) {
    try {
      var found =
          polling.withHandle(handle ->
              PendingWork.find(handle, Member.consumerGroups(active), Member.ids(active)));
      active.forEach(member -> member.setWork(Optional.ofNullable(found.get(member.id()))));
    } catch (RuntimeException failure) {
      log.debug("cannot read which tasks have work", failure);
      if (!SqlFailures.isExhaustedPool(failure)) {
        active.forEach(member -> member.setWork(Optional.empty()));
      }
    }
  }

  void close() {
    reserved.close();
  }
}
