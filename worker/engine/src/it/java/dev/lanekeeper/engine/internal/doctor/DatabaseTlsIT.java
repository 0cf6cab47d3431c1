package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.MariaDbDriver;
import dev.lanekeeper.testing.TestDatabases;
import org.junit.jupiter.api.Test;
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

  @Test
  void poolWhoseDriverIgnoresTheRequestIsAnError() throws Exception {
    try (MariaDbDriver driver = new MariaDbDriver("3.5.4");
        Database own = TestDatabases.open(plainUrl)) {
      SessionSettings session = own.sessionSettings();
      SqlDatabase plain = SqlDatabase.borrowing(driver.dataSource(plainUrl), session);
      SqlDatabase asking =
          SqlDatabase.borrowing(driver.dataSource(plainUrl + "&requireSSL=true"), session);

      assertThat(Doctor.examineForRelay(plain).findings()).isEmpty();
      assertThat(Doctor.examineForRelay(asking).findings())
          .extracting(Finding::severity)
          .containsExactly(Severity.ERROR);
    }
  }

  private static void connect(String url) {
    try (Database database = Database.open(TestDatabases.withOptions(url))) {
      database.reading().useHandle(handle -> handle.select("select 1").mapTo(int.class).one());
    }
  }
}
