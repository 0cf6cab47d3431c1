package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.time.Instant;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On MariaDB, a deletion is slow if it takes many statements, and waits for rows that it scans. */
class ExpiredMessagesIT {
  private static final String INSERT_RECENT_ROW =
      """
      insert into inbox
        (consumer_group, source, event_id, topic, message_group, fingerprint, fate, attempts,
         received_at, settled_at, message_id, delivery_attempt)
      values (?, 'test', 'recent', 'test', 'A', '', 'applied', 1,
              current_timestamp, current_timestamp, 'recent', 1)
      """;

  private static final String INSERT_DEFERRED =
      """
      insert into deferred_message
        (consumer_group, topic, message_group, source, event_id, message_keys, properties, body,
         body_size, message_id, delivery_attempt, born_at, received_at, due_at)
      select ?, 'test', ?, 'test', concat(x, ''), '', '{}', '', 0, '', 1,
             current_timestamp, current_timestamp, current_timestamp
        from
      """;

  private final Database database = TestDatabases.create(DatabaseProduct.MARIADB);
  private final ExpiredMessages expired =
      new ExpiredMessages(CONSUMER_GROUP, Duration.ZERO, Instant.parse("2025-06-01T00:00:00Z"));

  @AfterEach
  void close() {
    database.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 400, ExpiredRows.CHUNK_SIZE})
  void purgeDoesNotWaitForTheRowOfARunningHandler(int rows) {
    insertExpired(rows);
    try (Handle handler = database.jdbi().open();
        Handle purge = database.jdbi().open()) {
      handler.begin().execute(INSERT_RECENT_ROW, CONSUMER_GROUP);

      assertThat(purge.inTransaction(this::purge)).isEqualTo(rows);

      handler.commit();
    }
    assertThat(TestDatabases.query(database.jdbi(), "select event_id from inbox"))
        .containsExactly("recent");
  }

  @Test
  void chunkIsDeletedByAFewStatements() {
    insertExpired(ExpiredRows.CHUNK_SIZE);
    try (Handle handle = database.jdbi().open()) {
      long before = counted(handle, "Com_delete%");

      assertThat(handle.inTransaction(this::purge)).isEqualTo(ExpiredRows.CHUNK_SIZE);

      assertThat(counted(handle, "Com_delete%") - before).isBetween(1L, 10L);
    }
  }

  @Test
  void deferredMessagesAreNotReadForEachExpiredRow() {
    int rows = 200;
    insertExpired(rows);
    try (Handle handle = database.jdbi().open()) {
      handle.execute("update inbox set message_group = 'A' where sequence <= 100");
      String insert = INSERT_DEFERRED + TestDatabase.of(DatabaseProduct.MARIADB).numbersTo(2000);
      handle.execute(insert, CONSUMER_GROUP, "A");
      handle.execute(insert, CONSUMER_GROUP, "B");
      long before = counted(handle, "Handler_read%");

      assertThat(expired.next(handle, ExpiredRows.CHUNK_SIZE)).hasSize(rows);

      assertThat(counted(handle, "Handler_read%") - before).isLessThan(20L * rows);
    }
  }

  private int purge(Handle handle) {
    return expired.delete(handle, expired.next(handle, ExpiredRows.CHUNK_SIZE));
  }

  private void insertExpired(int rows) {
    String numbers = TestDatabase.of(DatabaseProduct.MARIADB).numbersTo(rows);
    database.jdbi().useHandle(handle -> OldRows.insert(handle, numbers));
  }

  /** Returns the sum of the session's counters whose names match a pattern. */
  private static long counted(Handle handle, String pattern) {
    return handle
        .createQuery("show session status like '" + pattern + "'")
        .map((row, _) -> row.getLong("Value"))
        .reduce(0L, Long::sum);
  }
}
