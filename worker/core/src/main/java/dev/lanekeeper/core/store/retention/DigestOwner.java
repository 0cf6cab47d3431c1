package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * A consumer group that has digests. Immutable.
 *
 * @param number stands for the consumer group in its digests
 * @param forgottenBefore events that were settled earlier may have neither an inbox row nor a
 *     digest; empty if no event was ever forgotten
 * @param expiredBefore the purge may have deleted the details of earlier events
 * @param sweptTo the last id that the running {@link DigestSweep} has examined
 * @param sweptAt when the last sweep ended
 */
public record DigestOwner(
    long number,
    Optional<Instant> forgottenBefore,
    Optional<Instant> expiredBefore,
    OptionalLong sweptTo,
    Optional<Instant> sweptAt) {

  private static final String READ =
      """
      select number, forgotten_before, expired_before, swept_to, swept_at
        from digest_owner
       where consumer_group = :consumer_group
      """;

  private static final String INSERT =
      """
      insert into digest_owner (consumer_group)
      values (:consumer_group)
      on conflict do nothing
      """;

  private static final String FORGET =
      """
      update digest_owner
         set forgotten_before = :before
       where consumer_group = :consumer_group
         and (forgotten_before is null or forgotten_before < :before)
      """;

  private static final String EXPIRE = FORGET.replace("forgotten_before", "expired_before");

  /** Returns the time since which nothing of any event is deleted; empty if nothing ever was. */
  public static Optional<Instant> detailsKeptSince(Handle handle, String consumerGroup) {
    return find(handle, consumerGroup).stream()
        .flatMap(owner -> Stream.of(owner.forgottenBefore, owner.expiredBefore))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder());
  }

  public static Optional<DigestOwner> find(Handle handle, String consumerGroup) {
    return Rows.of(
            handle.createQuery(READ).bind("consumer_group", consumerGroup), DigestOwner.class)
        .findOne();
  }

  /** Reads the consumer group's row, and creates it if it is missing. */
  static DigestOwner of(Handle handle, String consumerGroup) {
    return find(handle, consumerGroup)
        .orElseGet(() -> {
          handle.createUpdate(INSERT).bind("consumer_group", consumerGroup).execute();
          return find(handle, consumerGroup).orElseThrow();
        });
  }

  /** Records that the purge is about to forget the events before a time. */
  static void forget(Handle handle, String consumerGroup, Instant before) {
    advance(handle, FORGET, consumerGroup, before);
  }

  /** Records that the purge is about to delete the details of events before a time. */
  static void expire(Handle handle, String consumerGroup, Instant before) {
    of(handle, consumerGroup);
    advance(handle, EXPIRE, consumerGroup, before);
  }

  private static void advance(Handle handle, String sql, String consumerGroup, Instant before) {
    handle
        .createUpdate(sql)
        .bind("consumer_group", consumerGroup)
        .bind("before", Timestamp.from(before))
        .execute();
  }
}
