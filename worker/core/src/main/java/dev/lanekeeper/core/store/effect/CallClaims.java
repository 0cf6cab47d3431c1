package dev.lanekeeper.core.store.effect;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.store.sql.Column;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.KeyLookup;
import dev.lanekeeper.core.store.sql.RowSet;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * Writes the {@link Effects} of many listener calls with one statement. Immutable.
 *
 * @param owner a name from {@link #ownerOf}
 */
public record CallClaims(Dialect dialect, String owner) {
  /** The epoch of an effect's first claim. */
  public static final long FIRST_EPOCH = 1;

  private static final List<String> KEY = List.of("consumer_group", "source", "event_id", "name");

  private static final RowSet<Row> ROWS =
      new RowSet<>(
          "effect",
          List.of(
              Column.text("consumer_group", row -> row.message().consumerGroup()),
              Column.text("source", row -> row.message().dedupKey().source()),
              Column.text("event_id", row -> row.message().dedupKey().id()),
              Column.text("topic", row -> row.message().topic()),
              Column.text("message_group", row -> row.message().messageGroup()),
              Column.text(
                  "idempotency_key", row -> EffectKey.of(row.message()).idempotencyKey().value()),
              Column.text("state", row -> row.state().label()),
              Column.text("owner", Row::owner),
              new Column<>(
                  "claimed_until",
                  Column.Kind.SECONDS_AGO,
                  row -> row.duration().toMillis() / -1000.0)),
          Map.of(
              "name",
              "'" + EffectKey.NAME + "'",
              "epoch",
              Long.toString(FIRST_EPOCH),
              "changed_at",
              "current_timestamp"));

  private static final String EXPIRE =
      """
      update effect set claimed_until = current_timestamp
       where consumer_group = :consumer_group and state = 'in_progress' and owner like :owner
      """;

  private static final String ANY_SLOW =
      """
      select 1 from effect
       where consumer_group = :consumer_group and state = 'in_progress'
         and changed_at < current_timestamp - interval '2' second
         and claimed_until > current_timestamp
       fetch first 1 row only
      """;

  private static final String ANY =
      """
      select 1 from effect
      where consumer_group = :consumer_group and state = 'in_progress' and claimed_until > current_timestamp
      fetch first 1 row only
      """;

  private static final KeyLookup EXISTING =
      new KeyLookup(
          """
          select event_id from effect
           where consumer_group = :consumer_group and source = :source and event_id in (<keys>)
          """);

  private record Row(Message message, EffectState state, String owner, Duration duration) {}

  /** Returns the owner of calls that end with their process, unlike those to other services. */
  public static String ownerOf(String process, String workerId) {
    return process + "/" + workerId;
  }

  /** Ends the claims on the listener calls of a worker whose process has ended. */
  public static void expire(Handle handle, String consumerGroup, String workerId) {
    handle
        .createUpdate(EXPIRE)
        .bind("consumer_group", consumerGroup)
        .bind("owner", ownerOf("%", workerId))
        .execute();
  }

  /** Returns whether a call has run for so long that its worker may have lost the queue. */
  public static boolean hasSlowCall(Handle handle, String consumerGroup) {
    return exists(handle, ANY_SLOW, consumerGroup);
  }

  /** Returns whether any call may be running. */
  public static boolean hasCall(Handle handle, String consumerGroup) {
    return exists(handle, ANY, consumerGroup);
  }

  private static boolean exists(Handle handle, String query, String consumerGroup) {
    return handle
        .createQuery(query)
        .bind("consumer_group", consumerGroup)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  /** Returns the keys of those messages that were claimed before. */
  public Set<DedupKey> findEarlier(Handle handle, List<Message> messages) {
    Set<DedupKey> found = new HashSet<>();
    messages.stream()
        .map(Message::dedupKey)
        .collect(Collectors.groupingBy(DedupKey::source))
        .forEach((source, keys) ->
            EXISTING
                .of(handle, keys.stream().map(DedupKey::id).toList())
                .bind("consumer_group", messages.getFirst().consumerGroup())
                .bind("source", source)
                .mapTo(String.class)
                .forEach(id -> found.add(new DedupKey(source, id))));
    return found;
  }

  /**
   * Claims calls. Returns false if one was claimed before, in which case the caller must roll back.
   */
  public boolean claim(
      Handle handle, List<Message> messages, Function<Message, Duration> duration) {
    List<Row> rows =
        messages.stream()
            .map(it -> new Row(it, EffectState.IN_PROGRESS, owner, duration.apply(it)))
            .toList();
    return ROWS.insert(handle, dialect, rows).count() == rows.size();
  }

  /** Records calls that have returned. They have committed, whichever process has the claim now. */
  public void markDone(Handle handle, List<Message> messages) {
    List<Row> rows =
        messages.stream().map(it -> new Row(it, EffectState.DONE, owner, Duration.ZERO)).toList();
    ROWS.update(handle, dialect, rows, KEY, List.of("state", "changed_at"));
  }

  /**
   * Gives back the first claim on a call that has not started, if this owner has it. Idempotent.
   */
  public void release(Handle handle, Message message) {
    Effects effects = new Effects();
    EffectKey key = EffectKey.of(message);
    if (effects.find(handle, key).filter(effect -> effect.owner().equals(owner)).isPresent()) {
      effects.markFailed(handle, key, FIRST_EPOCH);
    }
  }
}
