package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.MariaDbDriver;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** URLs that ask for TLS, on a server that has none. */
class DatabaseTlsIT {
  private final String plainUrl =
      TestDatabases.newUrl(DatabaseProduct.MARIADB).replace("&useSsl=false", "");

  @ParameterizedTest
  @CsvSource({
    "mariadb, requireSSL=true",
    "mariadb, verifyServerCertificate=true",
    "mariadb, useSSL=yes",
    "mariadb, sslmode=trust",
    "mariadb, sslMode=VERIFY_IDENTITY",
    "mysql, useSsl=true",
    "mysql, sslmode=verify-full"
  })
  void workerDoesNotConnectInClearText(String driver, String option) {
    String url = plainUrl.replace("jdbc:mariadb:", "jdbc:" + driver + ":");
    connect(url);

    assertThatThrownBy(() -> connect(url + "&" + option)).hasMessageMatching("(?is).*ssl.*");
  }

  @ParameterizedTest
  @CsvSource({"3.5.4, requireSSL=true", "2.5.4, sslMode=VERIFY_CA"})
  void poolWhoseDriverIgnoresTheRequestIsRefusedWithoutAnyPreflight(String version, String option)
      throws IOException {
    try (MariaDbDriver driver = new MariaDbDriver(version);
        Lanekeeper plain = sender(driver.dataSource(plainUrl));
        Lanekeeper asking = sender(driver.dataSource(plainUrl + "&" + option))) {
      assertThat(plain.outbox()).isNotNull();
      assertThatThrownBy(asking::outbox)
          .isInstanceOf(LanekeeperException.class)
          .hasMessageContaining("has no TLS, although its URL asks for it");
    }
  }

  private static Lanekeeper sender(DataSource pool) {
    return Lanekeeper.builder(pool).set("preflight", "off").build();
  }

  private static void connect(String url) {
    try (Database database = Database.open(TestDatabases.withOptions(url))) {
      database.reading().useHandle(handle -> handle.select("select 1").mapTo(int.class).one());
    }
  }
}
