package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.testing.ExaminedRows;
import dev.lanekeeper.testing.TestDatabases;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An entry in a group's history reads no other group, at any size of a table without statistics.
 */
@Tag("long")
class HistoryCostIT {
  private static final int GROUPS = 400;

  @Test
  void entryReadsOnlyItsOwnGroup() throws Exception {
    try (ExaminedRows examined =
        new ExaminedRows(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL))) {
      Jdbi jdbi = examined.database().jdbi();

      for (int group = 0; group < GROUPS; group++) {
        GroupKey key = new GroupKey("tests", "test", "order-" + group);
        jdbi.useTransaction(handle -> {
          handle.execute("discard plans");
          new GroupHistory().recordGap(handle, key, 1);
        });
      }

      assertThat(examined.take())
          .isNotEmpty()
          .allSatisfy((sql, rows) -> assertThat(rows).as(sql).isLessThan(10));
    }
  }
}
