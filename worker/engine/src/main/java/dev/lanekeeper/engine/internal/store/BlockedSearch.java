package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.consumer.ConsumerGroups;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.group.GroupState;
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
 * Searches message groups by state, reason, age and name. Takes no locks. Stateless and
 * thread-safe.
 */
public final class BlockedSearch {

  private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  private static final String GROUPS =
      """
      select *
        from message_group
       where consumer_group = :consumer_group
         and state in (<states>)
      """;

  /** Repeats the predicate of a partial index, so that the planner can use it. */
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

  private static final String TOPIC = " and topic = :topic\n";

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
       fetch first :max_rows rows only
      """;

  /**
   * The highest Unicode character. Appended to a name prefix, it gives an upper bound for the names
   * with that prefix.
   */
  private static final String MAX_CHARACTER =
      new String(Character.toChars(Character.MAX_CODE_POINT));

  /**
   * The criteria of a search. Immutable.
   *
   * @param error the error text to look for. The caller must filter the results by this text; the
   *     query only omits groups without held messages, which have no error
   * @param longerThan the minimum time in the current state
   * @param name a prefix of the name
   * @param period the period in which the group entered its state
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

    /** Returns a copy that matches only this state. */
    public Filter in(GroupState state) {
      return new Filter(List.of(state), reason, error, longerThan, name, period);
    }

    /** Returns a copy that matches only this period. */
    public Filter in(WaitingPeriods.Period time) {
      return new Filter(states, reason, error, longerThan, name, Optional.of(time));
    }
  }

  /** Returns the matching groups of a topic, oldest first. A search by name is sorted by name. */
  public List<BlockedGroup> find(Handle handle, TopicConsumer topic, Filter filter, int limit) {
    List<BlockedGroup> found = new ArrayList<>();
    forEach(handle, topic.name(), Optional.of(topic.topic()), filter, limit, found::add);
    return found;
  }

  /** Streams the matching groups. PostgreSQL fetches rows in chunks only inside a transaction. */
  public void forEach(
      Handle handle,
      String consumerGroup,
      Filter filter,
      int limit,
      Consumer<BlockedGroup> reader) {
    forEach(handle, consumerGroup, Optional.empty(), filter, limit, reader);
  }

  private void forEach(
      Handle handle,
      String consumerGroup,
      Optional<String> topic,
      Filter filter,
      int limit,
      Consumer<BlockedGroup> reader) {
    String order = filter.name().isPresent() ? " order by topic, name\n" : " order by changed_at\n";
    String groups =
        GROUPS
            + (BLOCKED_STATES.containsAll(filter.states()) ? BLOCKED : "")
            + topic.map(_ -> TOPIC).orElse("")
            + filter.name().map(_ -> NAMED).orElse("")
            + filter.reason().map(_ -> REASON).orElse("")
            + filter.longerThan().map(_ -> OLDER).orElse("")
            + filter.period().map(_ -> PERIOD).orElse("")
            + filter.error().map(_ -> HOLDS_MESSAGES).orElse("")
            + order
            + LIMIT;
    Query query =
        handle
            .createQuery(GroupHeads.blocked("(" + groups + ")") + order.replace("by ", "by known."))
            .bind("consumer_group", consumerGroup)
            .bind("max_rows", limit)
            .bindList("states", filter.states().stream().map(GroupState::label).toList());
    topic.ifPresent(name -> query.bind("topic", name));
    filter.reason().ifPresent(reason -> query.bind("reason", reason));
    filter.longerThan().ifPresent(age -> query.bind("seconds", age.toSeconds()));

    filter
        .period()
        .ifPresent(time ->
            query
                .bind("after", Timestamp.from(time.after()))
                .bind("until", Timestamp.from(time.until().orElse(NEVER))));
    if (filter.name().isPresent()) {
      List<String> topics = new ConsumerGroups().topics(handle, consumerGroup);
      if (topics.isEmpty()) {
        return;
      }
      query
          .bindList("topics", topics)
          .bind("name", filter.name().get())
          .bind("name_end", filter.name().get() + MAX_CHARACTER);
    }
    Rows.of(query.setFetchSize(GroupHeads.FETCH_SIZE), BlockedGroup.class).forEach(reader);
  }
}
