package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Reads how long the unfinished messages in the database have waited. The statements read only
 * unfinished messages, and take no locks. Immutable.
 */
public record StoredWaits(String consumerGroup) {

  private static final String DEFERRED =
      """
      select topic, message_group, min(received_at) as first_received, min(born_at) as first_born,
             current_timestamp as read_at
        from deferred_message
       where consumer_group = :consumer_group
       group by topic, message_group
       order by first_received
       fetch first :limit rows only
      """;

  private static final String HAS_WAITING_GROUP =
      """
      select exists (select 1 from message_group
                      where consumer_group = :consumer_group and state = 'waiting')
      """;

  private static final String OF_FIRST_HELD =
      """
        from held_message held
       where held.consumer_group = known.consumer_group and held.topic = known.topic
         and held.message_group = known.name and held.status = 'held'
       order by held.position
       fetch first 1 row only
      """;

  /** Reads one message of each waiting group. An open or ended group holds none. */
  private static final String HELD =
      "select known.topic, known.name as message_group, current_timestamp as read_at,"
          + " (select held.received_at "
          + OF_FIRST_HELD
          + ") as first_received, (select held.born_at "
          + OF_FIRST_HELD
          + """
          ) as first_born
            from message_group known
           where known.consumer_group = :consumer_group and known.state = 'waiting'
             and known.held_count > 0
           order by first_received
           fetch first :limit rows only
          """;

  /**
   * An unordered message has no time of delivery, so that of its queue's last one counts. Its group
   * is left out, because the row has it before the rules for keys apply.
   */
  private static final String UNORDERED =
      """
      select waiting.topic, null as message_group, min(known.unordered_at) as first_received,
             min(waiting.born_at) as first_born, current_timestamp as read_at
        from unordered_message waiting
        join queue_position known
          on known.consumer_group = waiting.consumer_group and known.topic = waiting.topic
         and known.broker = waiting.broker and known.queue = waiting.queue
       where waiting.consumer_group = :consumer_group
       group by waiting.topic
      """;

  /**
   * The oldest message of a group in one place.
   *
   * @param message has the time since its delivery as its age, by the database's clock
   * @param bornAt its creation by the producer's clock, which only serves to identify it
   */
  public record Wait(UnfinishedMessage message, Instant bornAt) {}

  private record Row(
      String topic,
      Optional<String> messageGroup,
      Optional<Instant> firstReceived,
      Optional<Instant> firstBorn,
      Instant readAt) {}

  /** Returns the waits that began first, at most {@code limit} for each place. */
  public List<Wait> read(Handle handle, int limit) {
    Map<String, Integer> parameters = Map.of("limit", limit);
    // Most often no group waits, and the result then does not depend on the table of held messages.
    boolean hasHeld =
        Rows.list(handle, consumerGroup, Boolean.class, HAS_WAITING_GROUP, Map.of()).getFirst();
    return Stream.of(
            hasHeld ? read(handle, Place.HELD, HELD, parameters) : List.<Wait>of(),
            read(handle, Place.DEFERRED, DEFERRED, parameters),
            read(handle, Place.UNORDERED, UNORDERED, Map.of()))
        .flatMap(List::stream)
        .toList();
  }

  private List<Wait> read(Handle handle, Place place, String sql, Map<String, ?> parameters) {
    return Rows.list(handle, consumerGroup, Row.class, sql, parameters).stream()
        .flatMap(row -> row.firstReceived.map(received -> toWait(place, row, received)).stream())
        .toList();
  }

  private Wait toWait(Place place, Row row, Instant received) {
    Duration age = Duration.between(received, row.readAt);
    Optional<GroupKey> group =
        row.messageGroup.map(name -> new GroupKey(consumerGroup, row.topic, name));
    return new Wait(
        new UnfinishedMessage(age.isNegative() ? Duration.ZERO : age, place, group),
        row.firstBorn.orElse(received));
  }
}
