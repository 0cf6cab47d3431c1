package dev.lanekeeper.core.shared;

import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.process.SuspectSlot;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.TimeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler and the databases that the consumers of an engine share. Each is created when it is
 * first needed, also after a stop. Thread-safe.
 */
public final class SharedRuntime {
  private record Location(Host host, Optional<SchemaName> schema) {}

  private record Sessions(Host host, SessionSettings settings) {}

  private final TimeSource time;
  private final SuspectSlot suspects;
  private final SessionMark mark = SessionMark.random();
  private final Map<Location, SharedDatabase> databases = new HashMap<>();
  private final Set<Sessions> checked = ConcurrentHashMap.newKeySet();
  private final List<Scheduler.Job> jobs = new ArrayList<>();
  private @Nullable Scheduler scheduler;

  public SharedRuntime(TimeSource time) {
    this.time = time;
    this.suspects = new SuspectSlot(time::nanoTime);
  }

  public TimeSource time() {
    return time;
  }

  /** Returns the mark of the sessions that this engine borrows from an application. */
  public SessionMark mark() {
    return mark;
  }

  public SuspectSlot suspects() {
    return suspects;
  }

  public synchronized Scheduler scheduler() {
    if (scheduler == null) {
      scheduler = new Scheduler("lanekeeper-", time);
    }
    return scheduler;
  }

  /** Returns what a consumer shares with those that have the same tables. */
  public synchronized SharedDatabase database(Host host, SqlDatabase own) {
    return databases.computeIfAbsent(
        new Location(host, own.schema()),
        _ -> {
          SharedDatabase shared = new SharedDatabase(own, host.isDedicated(), time::nanoTime);
          jobs.addAll(shared.schedule(scheduler()));
          return shared;
        });
  }

  /** Returns whether another consumer has checked the server and the schema at its start. */
  public boolean isChecked(Host host, SqlDatabase database) {
    return checked.contains(new Sessions(host, database.sessionSettings()));
  }

  public void markChecked(Host host, SqlDatabase database) {
    checked.add(new Sessions(host, database.sessionSettings()));
  }

  /**
   * Ends the threads and closes the connections. All consumers must have stopped.
   *
   * @param deadline the end of the wait for running jobs
   */
  public synchronized void stop(Deadline deadline) {
    jobs.forEach(job -> job.cancel(false));
    try {
      for (Scheduler.Job job : jobs) {
        job.awaitEnd(deadline);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    databases.values().forEach(SharedDatabase::close);
    jobs.clear();
    databases.clear();
    checked.clear();
    if (scheduler != null) {
      scheduler.close();
      scheduler = null;
    }
  }
}
