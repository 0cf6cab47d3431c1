package dev.lanekeeper.core.shared;

import dev.lanekeeper.common.jdbc.Rows;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.mapper.Nested;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the heartbeats of all receiving consumers with one statement, and reads with another
 * whether any of their workers has changed. If a row is not as expected, each consumer writes its
 * own in full. One thread at a time calls {@link #beat}.
 */
final class SharedHeartbeat {
  private static final Logger log = LoggerFactory.getLogger(SharedHeartbeat.class);

  /** Does not refute a verdict, which the worker may have passed on itself a moment ago. */
  private static final String BEAT =
      """
      update worker
         set heartbeats = heartbeats + 1, heartbeat_at = current_timestamp, beats_each_second = true
       where consumer_group in (<consumer_groups>) and id in (<ids>)
         and state = 'receiving' and (gone_at is null or gone_at < heartbeat_at)
      """;

  private static final String WORKERS =
      """
      select id, state, gone_at, heartbeats,
             heartbeat_at < current_timestamp - interval '10' second as is_silent
        from worker
       where consumer_group in (<consumer_groups>) and state in ('receiving', 'paused')
      """;

  private record Worker(String id, String state, Optional<Instant> goneAt, boolean isSilent) {}

  private record Row(@Nested Worker worker, long heartbeats) {}

  private final Jdbi jdbi;
  private Map<Worker, Long> known = Map.of();

  SharedHeartbeat(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  void beat(List<Member> members) {
    try (Handle handle = jdbi.open()) {
      boolean isComplete =
          handle
                  .createUpdate(BEAT)
                  .bindList("consumer_groups", Member.consumerGroups(members))
                  .bindList("ids", Member.ids(members))
                  .execute()
              == members.size();
      members.forEach(member -> member.setCovered(isComplete));
      if (haveWorkersChanged(handle, members)) {
        members.forEach(Member::countChange);
      }
    } catch (RuntimeException unavailable) {
      log.debug("cannot write the heartbeats", unavailable);
      members.forEach(member -> member.setCovered(false));
      known = Map.of();
    }
  }

  private boolean haveWorkersChanged(Handle handle, List<Member> members) {
    List<String> groups = Member.consumerGroups(members);
    Map<Worker, Long> before = known;
    known =
        Rows.of(handle.createQuery(WORKERS).bindList("consumer_groups", groups), Row.class)
            .collectToMap(Row::worker, Row::heartbeats);
    // Fewer heartbeats than before show a restore, even if a pooler has kept the connection.
    return known.size() != before.size()
        || known.entrySet().stream()
            .anyMatch(now -> now.getValue() < before.getOrDefault(now.getKey(), Long.MAX_VALUE));
  }
}
