package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.inbox.Digests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/** Finds the events of which only digests remain. Takes no locks. Not thread-safe. */
public record ExpiredDetails(Handle handle) {
  private static final String OF_GROUP =
      """
      select first_sequence, last_sequence, origin_millis is not null as has_origin,
             (select min(sequence) from inbox force index (inbox_by_sequence)
               where consumer_group = :consumer_group and topic = :topic
                 and message_group = :message_group) as lowest_kept,
             (select 1 from inbox force index (inbox_by_sequence)
               where consumer_group = :consumer_group and topic = :topic
                 and message_group = :message_group
               order by consumer_group, topic, message_group, sequence
               fetch first 1 row only) is not null as has_rows
        from message_group
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  /**
   * What a group's row and its inbox rows show.
   *
   * @param hasOrigin whether the group has recorded the queue of an applied message
   */
  private record Progress(
      OptionalLong firstSequence,
      long lastSequence,
      boolean hasOrigin,
      OptionalLong lowestKept,
      boolean hasRows) {}

  /** Returns the fates of the expired events with this {@code SOURCE#ID} or extracted dedup key. */
  public List<Timeline.Entry> ofEvent(String consumerGroup, String text) {
    List<DedupKey> keys = new ArrayList<>(IdText.dedupKeys(text));
    // A dedup key that was extracted by --dedup-key has the topic as its source.
    ConsumerNames.topicOf(handle, consumerGroup)
        .ifPresent(topic -> keys.add(new DedupKey(topic, text)));
    return new Digests()
        .find(handle, consumerGroup, keys).entrySet().stream()
            .map(found ->
                new Timeline.Entry(
                    found.getValue().settledAt(),
                    found.getValue().settledAt(),
                    found.getValue().fate().label(),
                    "",
                    OptionalLong.empty(),
                    Optional.of(found.getKey().source()),
                    Optional.of(found.getKey().id()),
                    0,
                    1,
                    "",
                    "its details have expired"))
            .toList();
  }

  /** Describes a group's expired events, if its row shows any. Digests do not name their group. */
  public Optional<String> ofGroup(GroupKey key) {
    return Rows.of(Columns.bindGroup(handle.createQuery(OF_GROUP), key), Progress.class)
        .findOne()
        .flatMap(progress -> expiredEvents(key, progress))
        .map(events -> events + " were applied or skipped; their details have expired");
  }

  private Optional<String> expiredEvents(GroupKey key, Progress group) {
    if (!group.hasRows()) {
      return group.lastSequence() > 0
          ? Optional.of("the events up to sequence " + group.lastSequence())
          : Optional.of("earlier events").filter(_ -> group.hasOrigin());
    }
    long lowest = group.lowestKept().orElse(0);
    boolean hasExpired =
        group.firstSequence().isPresent()
            ? lowest > group.firstSequence().getAsLong()
            : lowest > 1
                && new RecordedRules()
                    .read(handle, key.consumerGroup())
                    .sequences()
                    .isConsecutive();
    return Optional.of("the events before sequence " + lowest)
        .filter(_ -> hasExpired && lowest <= group.lastSequence());
  }
}
