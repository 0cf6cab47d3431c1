package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerGroups;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * The progress of the search for idle open groups. It walks through the primary key, because an
 * index on the time of a group's activity would have to be updated for each message. Immutable.
 *
 * @param messageGroup the last examined group; like the topic, it is empty between sweeps
 * @param startsAt when this sweep started, or when it may start
 * @param createdAt when a worker that records the activity of groups first ran its purge
 */
record GroupSweep(
    String consumerGroup, String topic, String messageGroup, Instant startsAt, Instant createdAt) {
  /** A sweep is followed by a pause that is this many times as long. */
  private static final int PAUSE_FACTOR = 100;

  /** The pause is shorter if it would otherwise allow fewer sweeps within the retention. */
  private static final int MIN_SWEEPS = 20;

  private static final String READ =
      """
      select consumer_group, topic, message_group, starts_at, created_at
        from group_sweep
       where consumer_group = :consumer_group
      """;

  private static final String INSERT =
      """
      insert into group_sweep (consumer_group, topic, message_group, starts_at, created_at)
      values (:consumer_group, '', '', :now, :now)
      on conflict do nothing
      """;

  private static final String UPDATE =
      """
      update group_sweep
         set topic = :topic, message_group = :message_group, starts_at = :starts_at
       where consumer_group = :consumer_group
      """;

  /** The idle groups among those that one step has examined. */
  record Step(List<GroupKey> idle, boolean hasMore) {}

  /** Reads the progress, and creates its row if it is missing. */
  static GroupSweep read(Handle handle, String consumerGroup, Instant now) {
    return Rows.of(handle.createQuery(READ).bind("consumer_group", consumerGroup), GroupSweep.class)
        .findOne()
        .orElseGet(() -> {
          handle
              .createUpdate(INSERT)
              .bind("consumer_group", consumerGroup)
              .bind("now", Timestamp.from(now))
              .execute();
          return new GroupSweep(consumerGroup, "", "", now, now);
        });
  }

  /** Examines the next groups unless the sweep pauses, and stores its progress. */
  Step advance(Handle handle, ExpiredGroups groups, Instant now, int limit) {
    List<GroupKey> idle = new ArrayList<>();
    if (startsAt.isAfter(now)) {
      return new Step(idle, false);
    }
    List<String> topics = new ConsumerGroups().topics(handle, consumerGroup);
    for (String next : topics.subList(Math.max(0, topics.indexOf(topic)), topics.size())) {
      List<ExpiredGroups.Examined> page =
          groups.after(handle, key(next, next.equals(topic) ? messageGroup : ""), limit);
      page.stream()
          .filter(ExpiredGroups.Examined::isIdle)
          .forEach(group -> idle.add(key(next, group.name())));
      if (page.size() == limit) {
        store(handle, key(next, page.get(limit - 1).name()), topic.isEmpty() ? now : startsAt);
        return new Step(idle, true);
      }
    }
    if (!topic.isEmpty()) {
      store(handle, key("", ""), now.plus(pause(groups.retention(), now)));
    }
    return new Step(idle, false);
  }

  private Duration pause(Retention retention, Instant now) {
    return Collections.min(
        List.of(
            Duration.between(startsAt, now).multipliedBy(PAUSE_FACTOR),
            retention.groups().dividedBy(MIN_SWEEPS),
            retention.sequences().orElse(retention.groups()).dividedBy(MIN_SWEEPS)));
  }

  private GroupKey key(String ofTopic, String name) {
    return new GroupKey(consumerGroup, ofTopic, name);
  }

  private static void store(Handle handle, GroupKey position, Instant start) {
    Columns.bindGroup(handle.createUpdate(UPDATE), position)
        .bind("starts_at", Timestamp.from(start))
        .execute();
  }
}
