package dev.lanekeeper.core.store.effect;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * The table of effects: calls to other services, which cannot join a transaction. Before a call, a
 * process commits a claim, which excludes other processes for a limited time. The result is written
 * in the transaction that completes the message. Stateless and thread-safe.
 *
 * <p>Each claim has an epoch (a fencing token), which every later write must match, so only the
 * latest claimant can record a result. The expiry of a claim only decides when another process may
 * take over.
 */
public final class Effects {

  private static final String CREATE =
      """
      insert into effect
        (consumer_group, source, event_id, name, topic, message_group, idempotency_key,
         state, epoch, owner, claimed_until, changed_at)
      values
        (:consumer_group, :source, :event_id, :name, :topic, :message_group, :idempotency_key,
         'failed', 0, '', current_timestamp, current_timestamp)
      on conflict do nothing
      """;

  private static final String FIND =
      """
      select state, epoch, owner, claimed_until, result, current_timestamp as now
        from effect
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and name = :name
      """;

  private static final String LOCK = FIND + "   for update\n";

  /**
   * Matches an effect that has the expected epoch and state. {@code coalesce} keeps PostgreSQL from
   * searching the index on the state instead of the primary key.
   */
  private static final String IF_UNCHANGED =
      """
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and name = :name
         and epoch = :epoch
         and coalesce(state, '') = :from
      """;

  private static final String CLAIM =
      """
      update effect
         set state = 'in_progress',
             epoch = epoch + 1,
             owner = :owner,
             claimed_until = <clock> + cast(:seconds as double precision) * interval '1' second,
             result = null,
             changed_at = current_timestamp
      """
          + IF_UNCHANGED;

  private static final String RENEW =
      """
      update effect
         set claimed_until = <clock> + cast(:seconds as double precision) * interval '1' second
      """
          + IF_UNCHANGED;

  private static final String CHANGE =
      """
      update effect
         set state = :state,
             epoch = :next_epoch,
             result = :result,
             changed_at = current_timestamp
      """
          + IF_UNCHANGED;

  /**
   * Finds the row of an effect. While the caller holds the group's lock, only the process that has
   * the claim can change the row.
   */
  public Optional<Effect> find(Handle handle, EffectKey key) {
    return query(handle, FIND, key);
  }

  /**
   * Returns whether the effect is recorded as done under the given epoch, which means that the
   * holder of that epoch recorded it.
   */
  public boolean isDone(Handle handle, EffectKey key, long epoch) {
    return find(handle, key)
        .filter(effect -> effect.state() == EffectState.DONE && effect.epoch() == epoch)
        .isPresent();
  }

  /**
   * Tries to claim the effect. The caller commits before it calls the service.
   *
   * @param owner the name of this process
   * @param claim the duration of the claim, which must exceed that of the call
   */
  public ClaimResult tryClaim(Handle handle, Message message, String owner, Duration claim) {
    EffectKey key = EffectKey.of(message);
    bind(handle.createUpdate(CREATE), key)
        .bind("topic", message.topic())
        .bind("message_group", message.messageGroup())
        .bind("idempotency_key", key.idempotencyKey().value())
        .execute();
    // Most effects are new, so try to claim the row as it was created before reading it.
    OptionalLong first = claim(handle, key, EffectState.FAILED, /* epoch= */ 0, owner, claim);
    if (first.isPresent()) {
      return ClaimResult.claimed(first.getAsLong());
    }
    Effect effect = lock(handle, key);
    return switch (effect.state()) {
      case DONE -> ClaimResult.done(effect.result());
      case UNKNOWN -> ClaimResult.unknown(effect.epoch());
      case FAILED ->
          ClaimResult.claimed(
              claim(handle, key, EffectState.FAILED, effect.epoch(), owner, claim).orElseThrow());
      case IN_PROGRESS ->
          effect
              .claimLeft()
              .map(ClaimResult::busy)
              .orElseGet(() ->
                  ClaimResult.expired(markUnknown(handle, key, effect.epoch()).orElseThrow()));
    };
  }

  /**
   * Claims an effect whose outcome is unknown, for another call with the same idempotency key. The
   * caller commits before it calls.
   *
   * @param epoch the epoch that the effect had when the caller decided to call again
   * @return the epoch of the new claim; empty if another process has resolved the effect
   */
  public OptionalLong callAgain(
      Handle handle, EffectKey key, long epoch, String owner, Duration claim) {
    return claim(handle, key, EffectState.UNKNOWN, epoch, owner, claim);
  }

  /**
   * Lets a claim last for the given time from now, unless it was lost, has a result or is locked.
   */
  public void renew(Handle handle, EffectKey key, long epoch, Duration claim) {
    if (query(handle, LOCK + "  skip locked", key).isEmpty()) {
      return;
    }
    bind(handle.createUpdate(RENEW), key)
        .define("clock", Dialect.of(handle).clock())
        .bind("from", EffectState.IN_PROGRESS.label())
        .bind("epoch", epoch)
        .bind("seconds", claim.toMillis() / 1000.0)
        .execute();
  }

  /**
   * Records that the effect happened, in the transaction that completes the message. That
   * transaction must not commit if this returns false.
   *
   * @return false when the claim was lost
   */
  public boolean markDone(Handle handle, EffectKey key, long epoch, Optional<String> result) {
    return change(
        handle, key, EffectState.IN_PROGRESS, epoch, EffectState.DONE, epoch, result.orElse(null));
  }

  /**
   * Records that an effect whose outcome was unknown did happen, as determined by the handler or an
   * operator.
   *
   * @return false if another process has resolved the effect
   */
  public boolean resolveAsDone(Handle handle, EffectKey key, long epoch, Optional<String> result) {
    return change(
        handle, key, EffectState.UNKNOWN, epoch, EffectState.DONE, epoch, result.orElse(null));
  }

  /**
   * Records that an effect whose outcome was unknown did not happen, so that the next attempt calls
   * again.
   *
   * @return false if another process has resolved the effect
   */
  public boolean didNotHappen(Handle handle, EffectKey key, long epoch) {
    return change(handle, key, EffectState.UNKNOWN, epoch, EffectState.FAILED, epoch, null);
  }

  /**
   * Records that the call had no effect, as after a refused connection. The next attempt calls
   * again.
   *
   * @return false when the claim was lost
   */
  public boolean markFailed(Handle handle, EffectKey key, long epoch) {
    return change(handle, key, EffectState.IN_PROGRESS, epoch, EffectState.FAILED, epoch, null);
  }

  /**
   * Records that the result of the call is unknown, as after a timeout.
   *
   * @return the epoch with which the actual outcome must be recorded later; empty if the claim was
   *     lost
   */
  public Optional<Long> markUnknown(Handle handle, EffectKey key, long epoch) {
    long next = epoch + 1; // The new epoch blocks writes of the previous claimant.
    return change(handle, key, EffectState.IN_PROGRESS, epoch, EffectState.UNKNOWN, next, null)
        ? Optional.of(next)
        : Optional.empty();
  }

  /**
   * Makes the outcome of an effect unknown, if its last call is recorded as having had no effect.
   */
  public void markFailureUnknown(Handle handle, EffectKey key) {
    find(handle, key)
        .map(Effect::epoch)
        .ifPresent(epoch ->
            change(handle, key, EffectState.FAILED, epoch, EffectState.UNKNOWN, epoch + 1, null));
  }

  /** Returns the epoch of the new claim, or empty if the effect has another state or epoch. */
  private static OptionalLong claim(
      Handle handle, EffectKey key, EffectState from, long epoch, String owner, Duration claim) {
    int changed =
        bind(handle.createUpdate(CLAIM), key)
            .define("clock", Dialect.of(handle).clock())
            .bind("from", from.label())
            .bind("epoch", epoch)
            .bind("owner", owner)
            .bind("seconds", claim.toMillis() / 1000.0)
            .execute();
    return changed == 1 ? OptionalLong.of(epoch + 1) : OptionalLong.empty();
  }

  private static boolean change(
      Handle handle,
      EffectKey key,
      EffectState from,
      long epoch,
      EffectState state,
      long nextEpoch,
      @Nullable String result) {
    return bind(handle.createUpdate(CHANGE), key)
            .bind("from", from.label())
            .bind("epoch", epoch)
            .bind("state", state.label())
            .bind("next_epoch", nextEpoch)
            .bind("result", result)
            .execute()
        == 1;
  }

  private static Effect lock(Handle handle, EffectKey key) {
    return query(handle, LOCK, key).orElseThrow();
  }

  private static Optional<Effect> query(Handle handle, String sql, EffectKey key) {
    return bind(handle.createQuery(sql), key).map((row, _) -> Effect.read(row)).findOne();
  }

  private static <S extends SqlStatement<S>> S bind(S statement, EffectKey key) {
    return Columns.bindKey(statement, key.consumerGroup(), key.dedupKey())
        .bind("name", EffectKey.NAME);
  }
}
