package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.core.store.inbox.Digests;
import dev.lanekeeper.core.store.retention.DigestOwner;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** Finds out which details of events are no longer stored. Takes no locks. Not thread-safe. */
public record ExpiredDetails(Handle handle) {
  private static final String OF_GROUP =
      """
      select first_sequence, last_sequence, origin_millis is not null as has_origin,
             kept.numbers, kept.unnumbered, kept.lowest, kept.received_since,
             noted.history_rows, noted.noted_since,
             exists (select 1 from operator_action
                      where consumer_group = :consumer_group and topic = :topic
                        and message_group = :message_group and action = 'restart') as has_restarted
        from message_group,
             (select count(distinct passed) as numbers, count(*) - count(sequence) as unnumbered,
                     min(passed) as lowest, min(received_at) as received_since
                from (select known.sequence, known.received_at,
                             case when known.sequence between coalesce(owner.first_sequence, 1)
                                                          and owner.last_sequence
                                  then known.sequence end as passed
                        from message_group owner
                        join inbox known
                          on known.consumer_group = owner.consumer_group
                         and known.topic = owner.topic and known.message_group = owner.name
                       where owner.consumer_group = :consumer_group and owner.topic = :topic
                         and owner.name = :message_group) settled) kept,
             (select count(*) as history_rows, min(first_at) as noted_since
                from (select first_at from group_history
                       where consumer_group = :consumer_group and topic = :topic
                         and message_group = :message_group
                       order by number desc
                       fetch first :max_rows rows only) newest) noted
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  /**
   * What a group's row, its inbox rows and its history show.
   *
   * @param hasOrigin whether the group has recorded the queue of an applied message
   * @param numbers how many of the sequence numbers that it has passed have an inbox row
   * @param unnumbered how many inbox rows have no sequence number
   * @param receivedSince the first arrival among its inbox rows; empty if it has none
   * @param notedSince the time of its oldest row in {@code group_history}
   */
  private record Progress(
      OptionalLong firstSequence,
      long lastSequence,
      boolean hasOrigin,
      long numbers,
      long unnumbered,
      OptionalLong lowest,
      Optional<Instant> receivedSince,
      int historyRows,
      Optional<Instant> notedSince,
      boolean hasRestarted) {

    long first() {
      return firstSequence.orElse(1);
    }

    /** Returns whether consecutive numbers prove that the group has had no event before a time. */
    boolean beginsAfter(Instant time) {
      return numbers == lastSequence - first() + 1
          && unnumbered == 0
          && !hasRestarted
          && receivedSince.filter(time::isBefore).isPresent();
    }
  }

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
                    "its details have expired",
                    false))
            .toList();
  }

  /**
   * Describes what a group's history may lack since a time; empty if it lacks nothing. Digests do
   * not name their group, so only sequence numbers can show that no event of a group has expired.
   */
  public List<String> ofGroup(GroupKey key, Instant since) {
    Query query =
        Columns.bindGroup(handle.createQuery(OF_GROUP), key)
            .bind("max_rows", GroupHistory.MAX_ROWS);
    Optional<Progress> progress = Rows.of(query, Progress.class).findOne();
    Optional<Instant> keptSince = DigestOwner.detailsKeptSince(handle, key.consumerGroup());
    boolean isConsecutive =
        new RecordedRules().read(handle, key.consumerGroup()).sequences().isConsecutive();
    List<String> notes = new ArrayList<>();
    if (keptSince.map(since::isBefore).orElse(true)) {
      Optional<String> certain =
          progress
              .flatMap(group -> expiredEvents(group, isConsecutive))
              .map(events -> events + " were applied or skipped; their details have expired");
      certain.ifPresent(notes::add);
      keptSince
          .filter(time ->
              certain.isPresent()
                  || progress.filter(group -> isConsecutive && group.beginsAfter(time)).isEmpty())
          .map(time -> "the group's events before " + roundedUp(time) + " may have expired")
          .ifPresent(notes::add);
    }
    progress
        .filter(group -> group.historyRows() == GroupHistory.MAX_ROWS)
        .flatMap(Progress::notedSince)
        .filter(since::isBefore)
        .map(time ->
            "failures, duplicates and other unusual events before "
                + roundedUp(time)
                + " may be missing, because a group keeps only its newest "
                + GroupHistory.MAX_ROWS)
        .ifPresent(notes::add);
    return notes;
  }

  /** Returns a time that is complete as the start of a period. */
  private static Instant roundedUp(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
  }

  private static Optional<String> expiredEvents(Progress group, boolean isConsecutive) {
    if (group.receivedSince().isEmpty()) {
      return group.lastSequence() >= group.first()
          ? Optional.of("the events up to sequence " + group.lastSequence())
          : Optional.of("earlier events").filter(_ -> group.hasOrigin());
    }
    long lowest = group.lowest().orElse(group.lastSequence() + 1);
    return Optional.of("the events before sequence " + lowest)
        .filter(_ -> isConsecutive && lowest > group.first());
  }
}
