package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.IndexScans;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** The purge queries use indexes. The tables are large enough for the planner to prefer them. */
@ParameterizedClass
@EachDatabase
@Tag("long")
class PurgePlanIT {
  private static final int ROWS = 20_000;

  private static final String SORT = "Sort|\"(using_)?filesort\": (true|\\{)";

  private final Database database;
  private final String explain;

  PurgePlanIT(DatabaseProduct product) {
    this.database = TestDatabases.create(product);
    this.explain = product == DatabaseProduct.MARIADB ? "explain format = json " : "explain ";
    database
        .jdbi()
        .useHandle(handle -> {
          String numbers = TestDatabase.of(product).numbersTo(ROWS);
          OldRows.insert(handle, numbers);
          handle.execute(
              """
              insert into effect
                (consumer_group, source, event_id, name, topic, message_group,
                 idempotency_key, state, epoch, owner, claimed_until, changed_at)
              select '%s', 'test', concat(x, ''), 'call', 'test', 'A',
                     concat(x, ''), 'done', 1, 'test', current_timestamp,
                     current_timestamp - x * interval '1' second
                from %s
              """
                  .formatted(CONSUMER_GROUP, numbers));
          TestDatabase.of(product).analyze(handle);
        });
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void oldInboxRowsAreFoundByIndex() {
    assertThat(plan(ExpiredMessages.FIND_STALE)).containsIgnoringCase("inbox_old");
    assertThat(plan(ExpiredMessages.FIND_IGNORED)).containsIgnoringCase("inbox_old");
    assertThat(plan(ExpiredMessages.FIND_MESSAGES))
        .containsIgnoringCase("inbox_old")
        .doesNotContain("Seq Scan on inbox")
        .doesNotContain("INBOX.tableScan")
        .doesNotContainPattern(SORT);
  }

  @Test
  void oldGroupsAreFoundByIndex() {
    assertThat(plan(ExpiredGroups.FIND_ENDED))
        .containsPattern("(?i)message_group_(old|ended)")
        .containsIgnoringCase("inbox_by_sequence")
        .doesNotContain("Seq Scan on message_group")
        .doesNotContain("tableScan")
        .doesNotContainPattern(SORT);
  }

  @Test
  void oldEffectsAreFoundByIndex() {
    assertThat(plan(ExpiredRows.FIND_EFFECTS))
        .containsIgnoringCase("effect_by_age")
        .doesNotContain("Seq Scan on effect")
        .doesNotContain("EFFECT.tableScan");
  }

  private String plan(String sql) {
    String literal =
        sql.replace("<address>", Dialect.of(database.product()).inboxAddress())
            .replace(":consumer_group", "'" + CONSUMER_GROUP + "'")
            .replace(":before", "timestamp '2026-01-01 00:00:00'")
            .replace(":from", "timestamp '1970-01-01 00:00:00'")
            .replace("cast(:retention as double precision)", "604800")
            .replace(":batch", "500");
    return IndexScans.call(
        database.jdbi(),
        handle ->
            String.join("\n", handle.createQuery(explain + literal).mapTo(String.class).list()));
  }
}
