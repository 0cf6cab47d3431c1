package dev.lanekeeper.core.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.SQLException;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Sessions ask Galera to catch up before they read. A single MariaDB has the variable too. */
@ParameterizedClass
@CsvSource({"0, 1", "6, 7", "15, 15"})
class SyncWaitIT {
  private final String url;
  private final int initial;
  private final int expected;

  SyncWaitIT(int initial, int expected) {
    this.url =
        TestDatabases.newUrl(DatabaseProduct.MARIADB)
            + "&sessionVariables=wsrep_sync_wait="
            + initial;
    this.initial = initial;
    this.expected = expected;
  }

  @Test
  void ownSessionAlsoWaitsBeforeItReads() {
    try (Database database = Database.open(TestDatabases.settings(url))) {
      assertThat(syncWait(database.jdbi())).isEqualTo(expected);
    }
  }

  @Test
  void borrowedSessionDoesSoUntilItIsReturned() throws SQLException {
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, url, 1)) {
      SqlDatabase borrowed =
          SqlDatabase.borrowing(pool.dataSource(), TestDatabases.settings(url).session());

      assertThat(syncWait(borrowed.jdbi())).isEqualTo(expected);
      assertThat(syncWait(Jdbi.create(pool.dataSource()))).isEqualTo(initial);
    }
  }

  private static int syncWait(Jdbi jdbi) {
    return jdbi.inTransaction(
        handle -> handle.select("select @@session.wsrep_sync_wait").mapTo(int.class).one());
  }
}
