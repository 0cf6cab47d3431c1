package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.ParkedGroupDetails;
import dev.lanekeeper.engine.internal.store.BlockedSearch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Reads a consumer's parked groups in the form of the public API. Takes no locks. Thread-safe. */
record ParkedGroups(String consumerGroup, String topic, Spelling spelling) {
  private static final GroupHeads HEADS = new GroupHeads();
  private static final BlockedSearch.Filter PARKED =
      new BlockedSearch.Filter(
          List.of(GroupState.PARKED),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private record Details(
      String name,
      String reason,
      Optional<String> error,
      Duration waitingTime,
      int heldMessages,
      Optional<String> eventId)
      implements ParkedGroupDetails {}

  List<ParkedGroupDetails> oldest(Handle handle, int limit) {
    // A consumer group that has moved to a new topic may have parked groups in the old one.
    List<BlockedGroup> groups =
        new BlockedSearch().find(handle, new TopicConsumer(consumerGroup, topic), PARKED, limit);
    Instant now = Dialect.of(handle).now(handle);
    return groups.stream().map(group -> details(group, now)).toList();
  }

  Optional<ParkedGroupDetails> find(Handle handle, String name) {
    return parked(handle, name).map(group -> details(group, Dialect.of(handle).now(handle)));
  }

  Optional<byte[]> payload(Handle handle, String name) {
    return parked(handle, name)
        .flatMap(group -> HEADS.head(handle, group.key(), group.reason().orElse("")))
        .map(head -> head.message().raw().body());
  }

  private Optional<BlockedGroup> parked(Handle handle, String name) {
    return HEADS
        .blocked(handle, new GroupKey(consumerGroup, topic, name))
        .filter(group -> group.state() == GroupState.PARKED);
  }

  private ParkedGroupDetails details(BlockedGroup group, Instant now) {
    return new Details(
        group.key().name(),
        group.reason().orElse(""),
        group
            .error()
            .map(ErrorText::withoutStackTrace)
            .map(error -> StoredAdvice.render(error, spelling)),
        Duration.between(group.changedAt(), now),
        group.heldCount(),
        group.head().map(BlockedGroup.Head::eventId));
  }
}
