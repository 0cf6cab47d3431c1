package dev.lanekeeper.worker.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.MessageQueries.RowKey;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.testing.ExaminedRows;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The work for one message does not grow with its group. The tables have no statistics. */
@Tag("long")
@ParameterizedClass
@EnumSource(names = {"POSTGRESQL", "MARIADB"})
class LongGroupCostIT {
  private static final int MESSAGES = 3000;
  private static final GroupKey GROUP = new GroupKey("tests", "test", "A");

  private static final String INSERT_INBOX =
      """
      insert into inbox
        (consumer_group, source, event_id, topic, message_group, sequence, fingerprint, fate,
         attempts, received_at, settled_at, message_id, delivery_attempt)
      select 'tests', '/shop', concat('e', x), 'test', 'A', %d * x, '', '%s',
             1, current_timestamp, current_timestamp, concat('m', x), 1
        from %s
      """;

  private static final String INSERT_DEAD_LETTERS =
      """
      insert into held_message
        (consumer_group, topic, message_group, position, status, why, source, event_id, sequence,
         fingerprint, message_keys, properties, body, message_id, delivery_attempt, born_at,
         attempts, received_at, held_at)
      select consumer_group, topic, message_group, sequence, 'dead', 'rejected', source, event_id, sequence,
             '', '', '{}', '{}', message_id, 1, received_at, 1, received_at, settled_at
        from inbox
      """;

  private static final String INSERT_HISTORY =
      """
      insert into group_history
        (consumer_group, topic, message_group, event, why, source, event_id, attempts, error, times,
         first_at, last_at)
      select 'tests', 'test', 'A', 'dead-lettered', '', '/shop', concat('e', x), 1, '', 1,
             current_timestamp, current_timestamp
        from %s
       order by x
      """;

  @AutoClose private final ExaminedRows examined;
  private final TestDatabase database;
  private final Jdbi jdbi;

  LongGroupCostIT(DatabaseProduct product) throws SQLException {
    examined = new ExaminedRows(TestDatabases.newUrl(product));
    database = TestDatabase.of(product);
    jdbi = examined.database().jdbi();
  }

  @ParameterizedTest
  @CsvSource({"1, applied", "2, applied", "1, rejected"})
  void verifyReadsAFewRowsForEachReceipt(int step, String fate) {
    addMessages(step, fate);
    List<Receipt> receipts =
        IntStream.range(MESSAGES / 2, MESSAGES / 2 + 50)
            .mapToObj(
                number -> new Receipt(key(number), "A", (long) step * number, "", Optional.empty()))
            .toList();

    assertThat(new ReceiptLookup(jdbi, "tests", "test").find(receipts, Receipt::dedupKey))
        .hasSameSizeAs(receipts)
        .allMatch(found -> found.inbox().isPresent());

    assertFewerRowsThan(30 * receipts.size());
  }

  @Test
  void historyReadsAFewRowsForEachDeadLetter() {
    addMessages(1, "rejected");

    jdbi.useTransaction(
        handle -> assertThat(new Timeline().last(handle, GROUP, Period.ALL, 10)).hasSize(10));

    assertFewerRowsThan(30 * MESSAGES);
  }

  @Test
  void replayDoesNotReadTheFatesThatEarlierReplaysHaveKept() {
    addMessages(1, "rejected");
    addHistory(MESSAGES - 1);

    jdbi.useTransaction(handle -> new GroupHistory().keepFate(handle, "tests", key(MESSAGES)));

    assertFewerRowsThan(4 * GroupHistory.MAX_ROWS);
    assertThat(historyIds()).hasSize(MESSAGES).endsWith(key(MESSAGES).id());
  }

  @Test
  void fullHistoryIsNotReadAgainToDeleteItsOldestRow() {
    addHistory(GroupHistory.MAX_ROWS);

    jdbi.useTransaction(handle -> new GroupHistory().recordGap(handle, GROUP, 1));

    assertThat(examined.take().entrySet())
        .filteredOn(statement -> statement.getKey().startsWith("delete"))
        .singleElement()
        .satisfies(statement -> assertThat(statement.getValue()).isLessThan(10));
    assertThat(historyIds()).hasSize(GroupHistory.MAX_ROWS - 1).startsWith(key(2).id());
  }

  @Test
  void deadLetterIsFoundWithOneStatement() {
    addMessages(1, "rejected");

    assertThat(new DeadLetters(jdbi).find("tests", "test", "A/7")).isPresent();

    assertThat(examined.take()).hasSize(1);
  }

  @Test
  void deadLettersAreReadByTheirPositions() {
    addMessages(1, "rejected");

    assertThat(new DeadLetters(jdbi).find("tests", "test", "A/7")).isPresent();
    assertThat(new MessageQueries(jdbi, "tests").deadLetters(List.of(new RowKey(GROUP, 7))))
        .hasSize(1);

    assertFewerRowsThan(10);
  }

  private void addMessages(int step, String fate) {
    prepare(INSERT_INBOX.formatted(step, fate, database.numbersTo(MESSAGES)));
    if (!fate.equals("applied")) {
      prepare(INSERT_DEAD_LETTERS);
    }
  }

  private void addHistory(int rows) {
    prepare(INSERT_HISTORY.formatted(database.numbersTo(rows)));
  }

  private void prepare(String sql) {
    jdbi.useHandle(handle -> handle.execute(sql));
    examined.take();
  }

  private List<String> historyIds() {
    return TestDatabases.query(
        jdbi, "select event_id from group_history where event_id is not null order by number");
  }

  private void assertFewerRowsThan(int limit) {
    assertThat(examined.take())
        .isNotEmpty()
        .allSatisfy((sql, rows) -> assertThat(rows).as(sql).isLessThan(limit));
  }

  private static DedupKey key(int number) {
    return new DedupKey("/shop", "e" + number);
  }
}
