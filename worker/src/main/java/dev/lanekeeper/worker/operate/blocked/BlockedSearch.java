package dev.lanekeeper.worker.operate.blocked;

import dev.lanekeeper.worker.store.GroupState;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Finds message groups by what operators know of them, a page at a time. Takes no locks. Stateless
 * and thread-safe.
 */
public final class BlockedSearch {
  private static final int MOST_TOPICS = 20;
  private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  /** One step through the primary key, whatever the number of rows. */
  private static final String NEXT_TOPIC =
      """
      select topic
        from message_group
       where consumer_group = :consumer_group and topic > :topic
       order by topic
       fetch first 1 row only
      """;

  private static final String GROUPS =
      """
      select *
        from message_group
       where consumer_group = :consumer_group
         and state in (<states>)
      """;

  /** Names the rows of an index, which has no others. */
  private static final String BLOCKED =
      """
         and state in ('waiting', 'parked', 'paused')
      """;

  private static final Set<GroupState> BLOCKED_STATES =
      EnumSet.of(GroupState.WAITING, GroupState.PARKED, GroupState.PAUSED);

  private static final String NAMED =
      """
         and topic in (<topics>)
         and name >= :name
         and name < :name_end
      """;

  private static final String REASON =
      """
         and reason = :reason
      """;

  private static final String OLDER =
      """
         and changed_at < current_timestamp - cast(:seconds as double precision) * interval '1' second
      """;

  private static final String HOLDS_MESSAGES = " and held_count > 0\n";

  private static final String PERIOD =
      """
         and changed_at > :after
         and changed_at <= :until
      """;

  private static final String LIMIT =
      """
       fetch first :most rows only
      """;

  /** After every name that begins so, in the order of bytes. */
  private static final String END = new String(Character.toChars(Character.MAX_CODE_POINT));

  /**
   * What is searched for. Immutable.
   *
   * @param states any of them
   * @param reason why they are in that state
   * @param error an error text. The search only leaves out groups without a head; the caller
   *     compares the text
   * @param longerThan for how long they have been in that state
   * @param name how the name begins
   * @param period in which they have come into that state; empty for any time
   */
  public record Filter(
      Collection<GroupState> states,
      Optional<String> reason,
      Optional<String> error,
      Optional<Duration> longerThan,
      Optional<String> name,
      Optional<WaitingPeriods.Period> period) {
    public Filter {
      states = List.copyOf(states);
    }

    /** The same for groups in this state alone. */
    public Filter in(GroupState state) {
      return new Filter(List.of(state), reason, error, longerThan, name, period);
    }

    /** The same for groups that have come into their state in this period. */
    public Filter in(WaitingPeriods.Period time) {
      return new Filter(states, reason, error, longerThan, name, Optional.of(time));
    }
  }

  /** The groups that match, those that wait longest first, or by name if a name is given. */
  public List<BlockedGroup> find(Handle handle, String consumerGroup, Filter filter, int most) {
    List<BlockedGroup> found = new ArrayList<>();
    forEach(handle, consumerGroup, filter, most, found::add);
    return found;
  }

  /**
   * Reads the same groups one by one. On PostgreSQL only a transaction reads in parts.
   *
   * @param most groups that are read
   */
  public void forEach(
      Handle handle, String consumerGroup, Filter filter, int most, Consumer<BlockedGroup> reader) {
    String order = filter.name().isPresent() ? " order by topic, name\n" : " order by changed_at\n";
    String groups =
        GROUPS
            + (BLOCKED_STATES.containsAll(filter.states()) ? BLOCKED : "")
            + filter.name().map(name -> NAMED).orElse("")
            + filter.reason().map(reason -> REASON).orElse("")
            + filter.longerThan().map(age -> OLDER).orElse("")
            + filter.period().map(time -> PERIOD).orElse("")
            + filter.error().map(error -> HOLDS_MESSAGES).orElse("")
            + order
            + LIMIT;
    Query query =
        handle
            .createQuery(GroupHeads.blocked("(" + groups + ")") + order.replace("by ", "by known."))
            .bind("consumer_group", consumerGroup)
            .bind("most", most)
            .bindList("states", filter.states().stream().map(GroupState::label).toList());
    filter.reason().ifPresent(reason -> query.bind("reason", reason));
    filter.longerThan().ifPresent(age -> query.bind("seconds", age.toSeconds()));

    filter
        .period()
        .ifPresent(
            time ->
                query
                    .bind("after", Timestamp.from(time.after()))
                    .bind("until", Timestamp.from(time.until().orElse(NEVER))));
    if (filter.name().isPresent()) {
      List<String> topics = topics(handle, consumerGroup);
      if (topics.isEmpty()) {
        return;
      }
      query
          .bindList("topics", topics)
          .bind("name", filter.name().get())
          .bind("name_end", filter.name().get() + END);
    }
    query
        .setFetchSize(GroupHeads.FETCH)
        .map((row, context) -> BlockedGroup.read(consumerGroup, row))
        .forEach(reader);
  }

  private static List<String> topics(Handle handle, String consumerGroup) {
    List<String> found = new ArrayList<>();
    Optional<String> next = next(handle, consumerGroup, "");
    while (next.isPresent() && found.size() < MOST_TOPICS) {
      found.add(next.get());
      next = next(handle, consumerGroup, next.get());
    }
    return found;
  }

  private static Optional<String> next(Handle handle, String consumerGroup, String topic) {
    return handle
        .createQuery(NEXT_TOPIC)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .mapTo(String.class)
        .findOne();
  }
}
