package dev.lanekeeper.core.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.Effects;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * PostgreSQL finds a message by its primary key, also if it has no statistics about the consumer
 * group. With another index, each lookup would read all rows of the consumer group.
 */
class KeyLookupPlanTest {
  private static final String COUNT_SCANS =
      """
      select relname, pg_stat_get_xact_numscans(oid)
        from pg_class
       where relname ~ '^(inbox|effect)' and pg_table_is_visible(oid)
      """;

  private final Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL);

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void newTablesAreSearchedByPrimaryKey() {
    database.jdbi().useTransaction(KeyLookupPlanTest::assertLookupsUsePrimaryKeys);
  }

  @Test
  void newConsumerGroupIsSearchedByPrimaryKey() {
    database
        .jdbi()
        .useTransaction(handle -> {
          handle.execute(
              """
              insert into inbox
                (consumer_group, source, event_id, topic, message_group, fingerprint, fate,
                 attempts, received_at, settled_at, message_id, delivery_attempt)
              select 'other', '/test', md5(x::text), 'test', 'group-' || x % 1000, '', 'applied',
                     1, now(), now(), '', 1
                from generate_series(1, 20000) x
              """);
          handle.execute(
              """
              insert into effect
                (consumer_group, source, event_id, name, topic, message_group,
                 idempotency_key, state, epoch, owner, claimed_until, changed_at)
              select 'other', '/test', md5(x::text), 'call', 'test', 'A', '', 'done', 1, '',
                     now(), now()
                from generate_series(1, 20000) x
              """);
          handle.execute("analyze inbox, effect");
          assertLookupsUsePrimaryKeys(handle);
        });
  }

  private static void assertLookupsUsePrimaryKeys(Handle handle) {
    Message message = new MessageBuilder("A", new DedupKey("/test", "1"), "test.v1").build();
    Map<String, Long> before = countScans(handle);

    new Inbox().find(handle, message.consumerGroup(), message.dedupKey());
    new Inbox().storeResult(handle, message, "result");
    Effects effects = new Effects();
    long epoch = effects.tryClaim(handle, message, "worker", Duration.ofMinutes(1)).epoch();
    assertThat(effects.markDone(handle, EffectKey.of(message), epoch, Optional.empty())).isTrue();
    assertThat(effects.isDone(handle, EffectKey.of(message), epoch)).isTrue();

    assertThat(countScans(handle).entrySet())
        .filteredOn(scans -> !scans.getValue().equals(before.get(scans.getKey())))
        .extracting(Map.Entry::getKey)
        .containsExactlyInAnyOrder("inbox_pk", "inbox_digest_pk", "effect_pk");
  }

  /** Returns how often this session has scanned each of the two tables and their indexes. */
  private static Map<String, Long> countScans(Handle handle) {
    return handle
        .createQuery(COUNT_SCANS)
        .map((row, _) -> Map.entry(row.getString(1), row.getLong(2)))
        .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
  }
}
