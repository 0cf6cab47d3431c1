package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

class PacketSizeCheckIT {
  @Test
  void warnsIfTheLargestMessageDoesNotFit() {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    assertThat(examine(url).severity()).isEqualTo(Severity.OK);
    try (Handle administrator = Jdbi.open(url)) {
      administrator.execute("set global max_allowed_packet = 4194304");
      try {
        assertThat(examine(url).line()).contains("is 4194304", "set global max_allowed_packet");
      } finally {
        administrator.execute("set global max_allowed_packet = default");
      }
    }
  }

  private static Finding examine(String url) {
    try (Database database = Database.open(TestDatabases.settings(url))) {
      return new PacketSizeCheck(database).examine().get(0);
    }
  }
}
