package dev.lanekeeper.core.store.inbox;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;

/**
 * The process that has recorded the start of an attempt, but not its end. A live process locks the
 * message group within milliseconds of recording the start. If the start is not recent and the
 * group is unlocked, the process has probably crashed. Immutable.
 *
 * @param process the id of that process; empty if the last attempt has ended
 * @param recent whether the attempt began within the last {@value #RECENT_SECONDS} seconds, by the
 *     database's clock, in a process that was not declared gone
 */
public record AttemptOwner(Optional<String> process, boolean recent) {

  /**
   * How long an attempt counts as recent. Allows for the default timeouts for getting a connection
   * and a lock.
   */
  static final int RECENT_SECONDS = 10;

  public static final AttemptOwner NONE = new AttemptOwner(Optional.empty(), false);

  /**
   * Returns an SQL expression, named {@code started_recently}, that tests whether an attempt is
   * recent.
   *
   * @param startedAt the column with the time of the start
   */
  static String recently(String startedAt) {
    return String.format(
        Locale.ROOT,
        """
        %s > current_timestamp - interval '%d' second
        and not exists (select 1 from worker
                         where worker.consumer_group = :consumer_group and worker.id = started_by
                           and worker.gone_at >= worker.heartbeat_at) as started_recently
        """,
        startedAt,
        RECENT_SECONDS);
  }

  /** Reads the owner from the columns {@code started_by} and {@code started_recently}. */
  static AttemptOwner read(ResultSet row) throws SQLException {
    return new AttemptOwner(
        Optional.ofNullable(row.getString("started_by")), row.getBoolean("started_recently"));
  }

  public boolean is(String self) {
    return process.equals(Optional.of(self));
  }

  /** Returns whether another process may be about to run the message. */
  public boolean isOtherLiveProcess(String self) {
    return recent && process.isPresent() && !is(self);
  }
}
