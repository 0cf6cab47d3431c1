package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.core.store.held.HeldMessages;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Finds out with one statement which periodic tasks of all consumers may have work. Stateless. */
public final class PendingWork {

  /** The kinds of work. Each is a column of the statement. */
  public enum Kind {
    PAUSE,
    /** An open request has no owner, or is shared. */
    REQUEST,
    /** There are deferred messages or claims. */
    DEFERRED,
    UNORDERED,
    /** A held message is next in a group that may continue. */
    NEXT_HELD,
    MISSING_BROKER,
    /** A worker has missed a heartbeat, or was declared gone a moment ago. */
    SILENT_WORKER,
    /** There are held messages, dead letters or paused groups to count. */
    BLOCKED
  }

  /**
   * An SQL condition that matches open requests. A request that the submitting process executes
   * itself is open only while that process keeps renewing its claim.
   */
  public static final String IS_OPEN_REQUEST =
      """
       request.state in ('new', 'started')
         and (request.is_local = false or request.leased_until > current_timestamp)
      """;

  private static final String SELECT =
      """
      select own.id,
             exists (select 1 from consumer_pause
                      where consumer_group = own.consumer_group
                        and (paused_until is null or paused_until > current_timestamp)) as has_pause,
             exists (select 1 from operator_request
                      where consumer_group = own.consumer_group
                        and state in ('new', 'started') and is_local = false
                        and (owner is null or owner = shared_by
                             or leased_until <= current_timestamp)) as has_request,
             exists (select 1 from deferred_message where consumer_group = own.consumer_group)
               or exists (select 1 from deferred_claim where consumer_group = own.consumer_group)
               as has_deferred,
             exists (select 1 from unordered_message
                      where consumer_group = own.consumer_group) as has_unordered,
             exists (select 1 from message_group known
                      where known.consumer_group = own.consumer_group
                        and known.state in ('waiting', 'parked')
                        and (known.state = 'waiting' or known.reason = 'gap')
                        and HAS_NEXT)
               as has_next_held,
             exists (select 1 from known_broker
                      where consumer_group = own.consumer_group
                        and missing_since is not null) as has_missing_broker,
             exists (select 1 from worker
                      where consumer_group = own.consumer_group and state in ('receiving', 'paused')
                        and case when gone_at >= heartbeat_at
                                 then gone_at > current_timestamp - interval '3' second
                                 else beats_each_second
                                      and heartbeat_at < current_timestamp - interval '2' second
                            end) as has_silent_worker,
             exists (select 1 from held_message where consumer_group = own.consumer_group)
               or exists (select 1 from message_group
                           where consumer_group = own.consumer_group
                             and state = 'paused') as has_blocked
        from worker own
       where own.consumer_group in (<consumer_groups>) and own.id in (<ids>)
       fetch first :limit rows only
      """
          .replace("HAS_NEXT", HeldMessages.HAS_NEXT);

  private PendingWork() {}

  /** Returns the kinds of work by the id of the worker. Leaves out a worker that has no row. */
  public static Map<String, Set<Kind>> find(
      Handle handle, List<String> consumerGroups, List<String> ids) {
    return handle
        .createQuery(SELECT)
        .bindList("consumer_groups", consumerGroups)
        .bindList("ids", ids)
        .bind("limit", ids.size())
        .map((row, _) -> Map.entry(row.getString("id"), read(row)))
        .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  private static Set<Kind> read(ResultSet row) throws SQLException {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    for (Kind kind : Kind.values()) {
      if (row.getBoolean("has_" + kind.name().toLowerCase(Locale.ROOT))) {
        kinds.add(kind);
      }
    }
    return kinds;
  }
}
