package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import org.junit.jupiter.api.Test;

class MariaDbServerIT {

  /** A changed history would make a command of an unrelated test refuse the schema. */
  @Test
  void reusedDatabaseHasTheOriginalMigrationHistory() {
    for (int i = 0; i <= 2 * MariaDbServer.REUSE_DISTANCE; i++) {
      try (Database database = TestDatabases.create(DatabaseProduct.MARIADB)) {
        int deleted =
            database
                .jdbi()
                .withHandle(handle -> handle.execute("delete from lanekeeper_schema_history"));

        assertThat(deleted).isPositive();
      }
    }
  }
}
