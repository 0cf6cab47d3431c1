package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerCheckIT {
  @ParameterizedTest
  @CsvSource({
    "8.0.11-TiDB-v8.5.0, false, TiDB",
    "5.7.25-OceanBase_CE-v4.3.5.6, false, OceanBase",
    "5.7.25-TDDL-5.4.19-20251031, false, PolarDB-X",
    "5.6.29-PXC-5.4.19-SNAPSHOT, false, PolarDB-X",
    "8.0.32-X-Cluster-8.4.20-20251017, false, PolarDB-X",
    "8.0.13, true, PolarDB",
    "8.4.2, false, ''",
    "8.0.36-28.1, false, ''"
  })
  void productIsRecognized(String version, boolean hasPolarDbVariable, String product) {
    assertThat(ServerCheck.untestedProduct(version, hasPolarDbVariable).orElse(""))
        .isEqualTo(product);
  }

  @ParameterizedTest
  @EachDatabase
  void supportedServerCausesNoFinding(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product)) {
      assertThat(new ServerCheck(database).examine()).isEmpty();
    }
  }

  @Test
  void oracleModeIsAWarningWhoseRemedyWorks() {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    String remedy = "sessionVariables=sql_mode=STRICT_TRANS_TABLES";
    try (Handle administrator = Jdbi.open(url)) {
      administrator.execute("set global sql_mode = 'ORACLE'");
      try {
        assertThat(examine(url))
            .singleElement()
            .returns(Severity.WARNING, Finding::severity)
            .satisfies(found -> assertThat(found.line()).contains("sql_mode", "ORACLE", remedy));
        assertThat(examine(url + "&" + remedy)).isEmpty();
      } finally {
        administrator.execute("set global sql_mode = default");
      }
    }
  }

  @Test
  void otherEncodingThanUtf8IsAWarning() {
    assertThat(examine(TestDatabases.newPostgresUrl("WIN1252")))
        .singleElement()
        .returns(Severity.WARNING, Finding::severity)
        .satisfies(found -> assertThat(found.line()).contains("WIN1252", "UTF-8"));
  }

  private static List<Finding> examine(String url) {
    try (Database database = Database.open(TestDatabases.withOptions(url))) {
      return new ServerCheck(database).examine();
    }
  }

  /** MariaDB can report any version. Its own name selects the settings of the session. */
  @Test
  void doctorWarnsAboutAServerThatReportsTiDb() throws Exception {
    MariaDbProcess server =
        MariaDbProcess.launch("--version=11.4.5-MariaDB-TiDB-v8.5.0", "--innodb-log-file-size=16M");
    String url = server.url("shop") + "&createDatabaseIfNotExist=true";
    try (Database database = Database.open(TestDatabases.settings(url))) {
      assertThat(Doctor.databaseChecks(database, DoctorTest.NEEDS, () -> false))
          .filteredOn(check -> check.name().equals("server"))
          .flatMap(Check::examine)
          .singleElement()
          .returns(Severity.WARNING, Finding::severity)
          .returns(
              "the server is TiDB (11.4.5-MariaDB-TiDB-v8.5.0), which is not tested",
              each -> each.what().toString());
    } finally {
      server.kill();
    }
  }
}
