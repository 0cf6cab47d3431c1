package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.settings.CommandOption;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * A claim that lets one process at a time relay a topic, that is, send its outbox rows to RocketMQ.
 * A row stores the holder, the expiry by the database's clock, and an epoch that counts takeovers.
 * Two active relays would only send duplicates, still in order (ops/adr/0006).
 *
 * <p>No relay waits for the row lock. A standby relay reads without locking, so it never blocks a
 * renewal. Not thread-safe.
 *
 * @param holder the unique id of this process
 * @param duration the time after which the claim expires without renewal
 */
record RelayClaim(String topic, String holder, QueueSelector selector, Duration duration) {
  /**
   * Marks a holder with {@link QueueSelector#ORDERLY}. As a part of the holder, the mark changes
   * whenever another relay takes over.
   */
  private static final String ORDERLY_PREFIX = "orderly:";

  private static final String INSERT_IF_ABSENT =
      """
      insert into outbox_relay
        (topic, holder, epoch, held_until)
      values
        (:topic, '', 0, current_timestamp)
      on conflict do nothing
      """;

  private static final String READ_HOLDER =
      """
      select holder, case when held_until <= current_timestamp then 1 else 0 end as has_expired
        from outbox_relay
       where topic = :topic
      """;

  private static final String LOCK =
      """
      select holder, epoch, current_timestamp as now
        from outbox_relay
       where topic = :topic
         and (holder = :holder or held_until <= current_timestamp)
         for update skip locked
      """;

  private static final String ACQUIRE =
      """
      update outbox_relay
         set holder = :holder,
             epoch = :epoch,
             held_until = :held_until
       where topic = :topic
      """;

  private static final String RELEASE =
      """
      update outbox_relay
         set held_until = current_timestamp
       where topic = :topic
         and holder = :holder
         and epoch = :epoch
      """;

  RelayClaim {
    holder = selector == QueueSelector.ORDERLY ? ORDERLY_PREFIX + holder : holder;
  }

  /** The result of an attempt to acquire the claim. */
  sealed interface Result {}

  /** This relay holds the claim. Renewals keep the epoch. */
  record Held(long epoch) implements Result {}

  /** Another relay is active. */
  record HeldByAnother() implements Result {}

  /**
   * This relay is the recorded holder, but the claim row is locked, either by a relay that is
   * taking over or by a broken connection of this relay. The caller should try again.
   */
  record Locked() implements Result {}

  private record ClaimState(String holder, boolean hasExpired) {}

  private record Row(String holder, long epoch, Instant now) {}

  /**
   * Acquires or renews the claim.
   *
   * @throws ProgramException if its last holder has chosen queues in another way
   */
  Result acquire(Handle handle) {
    return handle.inTransaction(transaction -> {
      Optional<ClaimState> current = readHolder(transaction);
      current.map(ClaimState::holder).ifPresent(this::requireSameSelector);
      if (current.isEmpty()) {
        transaction.createUpdate(INSERT_IF_ABSENT).bind("topic", topic).execute();
      } else if (!current.get().hasExpired() && !current.get().holder().equals(holder)) {
        // Return before the locking query. MariaDB would lock the claim row even if it did not
        // match the WHERE clause, which would block the active relay's renewal.
        return new HeldByAnother();
      }
      boolean wasHolder = current.filter(row -> row.holder().equals(holder)).isPresent();
      return lock(transaction)
          .<Result>map(row -> acquire(transaction, row))
          .orElseGet(() -> wasHolder ? new Locked() : new HeldByAnother());
    });
  }

  private void requireSameSelector(String lastHolder) {
    boolean wasOrderly = lastHolder.startsWith(ORDERLY_PREFIX);
    if (wasOrderly != (selector == QueueSelector.ORDERLY)) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "the last relay of topic %1$s chose queues as %2$s does, so this one would reorder"
                  + " groups. Give all relays the same relay-orderly-topics, or relay %3$s;"
                  + " worker.jar has neither, and always chooses as a proxy does. To"
                  + " change it, stop them, let the consumers catch up, and run: delete from"
                  + " outbox_relay where topic = '%1$s'",
              topic,
              wasOrderly ? "syncSendOrderly" : "a proxy",
              CommandOption.ORDERLY));
    }
  }

  private Held acquire(Handle transaction, Row row) {
    long epoch = row.holder().equals(holder) ? row.epoch() : row.epoch() + 1;
    transaction
        .createUpdate(ACQUIRE)
        .bind("topic", topic)
        .bind("holder", holder)
        .bind("epoch", epoch)
        .bind("held_until", Timestamp.from(row.now().plus(duration)))
        .execute();
    return new Held(epoch);
  }

  private Optional<ClaimState> readHolder(Handle transaction) {
    Query query = transaction.createQuery(READ_HOLDER).bind("topic", topic);
    return Rows.of(query, ClaimState.class).findOne();
  }

  private Optional<Row> lock(Handle transaction) {
    Query query = transaction.createQuery(LOCK).bind("topic", topic).bind("holder", holder);
    return Rows.of(query, Row.class).findOne();
  }

  /**
   * Releases the claim, so that another relay need not wait for its expiry. Returns false if
   * another relay has taken it.
   */
  boolean release(Handle handle, long epoch) {
    return handle
            .createUpdate(RELEASE)
            .bind("topic", topic)
            .bind("holder", holder)
            .bind("epoch", epoch)
            .execute()
        == 1;
  }
}
