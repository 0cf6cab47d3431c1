package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.engine.internal.store.Columns;
import dev.lanekeeper.engine.internal.store.EffectKey;
import dev.lanekeeper.engine.internal.store.EffectState;
import dev.lanekeeper.engine.internal.store.GroupKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Reads the records of effects, which are handlers' calls to external services. Takes no locks, so
 * results can be outdated.
 */
public final class EffectReport {
  private static final String COLUMNS =
      """
      select consumer_group, source, event_id, topic, message_group, idempotency_key, state,
             epoch, owner, claimed_until, result, changed_at,
             claimed_until > current_timestamp as is_alive
        from effect
       where consumer_group = :consumer_group
      """;

  private static final String LIST =
      COLUMNS
          + """
               and state in (<states>)
             order by changed_at
             fetch first :max_rows rows only
            """;

  private static final String FIND =
      COLUMNS + "   and idempotency_key like :beginning fetch first 2 rows only";

  private static final String REPEATABLE =
      """
      select count(*)
        from held_message held
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and source = :source and event_id = :event_id
         and status = 'held' and why = 'unknown effect' and
      """
          + WorkerSettings.MAY_CALL_AGAIN;

  private final Jdbi jdbi;

  public EffectReport(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * A stored effect. Immutable.
   *
   * @param isClaimed whether the call is in progress, and the calling process's exclusive claim on
   *     the effect has not expired
   */
  public record Effect(
      EffectKey key,
      GroupKey group,
      String idempotencyKey,
      EffectState state,
      long epoch,
      String owner,
      Instant claimedUntil,
      boolean isClaimed,
      Optional<String> result,
      Instant changedAt) {}

  /** Returns up to 10,000 effects in these states, least recently changed first. */
  public List<Effect> list(String consumerGroup, Collection<EffectState> states) {
    return list(consumerGroup, states, 10_000);
  }

  /** Returns the effects in these states, least recently changed first. */
  public List<Effect> list(String consumerGroup, Collection<EffectState> states, int limit) {
    return jdbi.withHandle(
        handle ->
            handle
                .createQuery(LIST)
                .bind("consumer_group", consumerGroup)
                .bind("max_rows", limit)
                .bindList("states", states.stream().map(EffectState::label).toList())
                .map((row, context) -> effect(row))
                .list());
  }

  /**
   * Finds an effect by a prefix of its idempotency key.
   *
   * @throws NotPossibleException unless exactly one effect matches
   */
  public Effect find(String consumerGroup, String prefix) {
    if (!prefix.matches("[0-9a-f]{1,64}")) {
      throw new NotPossibleException(
          "\""
              + prefix
              + "\" is not an idempotency key: these have hexadecimal digits, 64 at"
              + " most");
    }
    List<Effect> found =
        jdbi.withHandle(
            handle ->
                handle
                    .createQuery(FIND)
                    .bind("consumer_group", consumerGroup)
                    .bind("beginning", prefix + "%")
                    .map((row, context) -> effect(row))
                    .list());
    if (found.size() != 1) {
      throw new NotPossibleException(
          String.format(
              Locale.ROOT,
              "%s effect of consumer group %s has a key that begins with %s",
              found.isEmpty() ? "no" : "more than one",
              consumerGroup,
              prefix));
    }
    return found.get(0);
  }

  /**
   * Returns whether the effect has parked its group, and the workers' {@code --on-unknown-effect}
   * policy allows another call.
   */
  public boolean mayCallAgain(Effect effect) {
    return jdbi.withHandle(handle -> mayCallAgain(handle, effect.group(), effect.key().dedupKey()));
  }

  static boolean mayCallAgain(Handle handle, GroupKey group, DedupKey message) {
    return Columns.bindGroup(handle.createQuery(REPEATABLE), group)
            .bind("source", message.source())
            .bind("event_id", message.id())
            .mapTo(Long.class)
            .one()
        > 0;
  }

  private static Effect effect(ResultSet row) throws SQLException {
    String consumerGroup = row.getString("consumer_group");
    EffectState state = EffectState.ofLabel(row.getString("state"));
    return new Effect(
        new EffectKey(
            consumerGroup, new DedupKey(row.getString("source"), row.getString("event_id"))),
        new GroupKey(consumerGroup, row.getString("topic"), row.getString("message_group")),
        row.getString("idempotency_key"),
        state,
        row.getLong("epoch"),
        row.getString("owner"),
        row.getTimestamp("claimed_until").toInstant(),
        state == EffectState.IN_PROGRESS && row.getBoolean("is_alive"),
        Optional.ofNullable(row.getString("result")),
        row.getTimestamp("changed_at").toInstant());
  }
}
