package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's URLs with two hosts can write after the second host has become the primary. */
class TwoHostsIT {

  @Test
  void postgresPassesOverAStandby() throws Exception {
    try (RestartablePostgres primary = RestartablePostgres.start();
        RestartablePostgres standby = primary.startReplica()) {
      assertWrites(
          "jdbc:postgresql:", uri(standby.url("postgres")).getAuthority(), primary.url("postgres"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdbc:mariadb:sequential:", "jdbc:mysql:"})
  void otherDriversPassOverAHostThatIsDown(String scheme) throws IOException {
    try (ClosedPort down = new ClosedPort()) {
      assertWrites(scheme, down.address(), TestDatabases.newUrl(DatabaseProduct.MARIADB));
    }
  }

  private static void assertWrites(String scheme, String firstHost, String primaryUrl)
      throws IOException {
    URI primary = uri(primaryUrl);
    String example =
        Pattern.compile("`(" + scheme + "//db1,db2/shop.*?)`")
            .matcher(Files.readString(Checkout.ROOT.resolve("worker/docs/databases.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    String url =
        example.replace(
                "db1,db2/shop", firstHost + "," + primary.getAuthority() + primary.getPath())
            + (example.contains("?") ? "&" : "?")
            + primary.getRawQuery();

    try (Database database = Database.open(TestDatabases.withOptions(url))) {
      database.jdbi().useHandle(handle -> handle.execute("create table sale (id int)"));
      int inserted =
          database.jdbi().withHandle(handle -> handle.execute("insert into sale values (1)"));
      assertThat(inserted).isOne();
    }
  }

  private static URI uri(String jdbcUrl) {
    return URI.create(jdbcUrl.substring("jdbc:".length()));
  }
}
