package dev.lanekeeper.core.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MariaDbDialectIT {
  /** A digest of the keys compares bytes anyway; other indexes and conditions must, too. */
  private static final String INEXACT_COLUMNS =
      """
      select concat(table_name, '.', column_name)
        from information_schema.columns
       where table_schema = current_schema
         and table_name <> 'lanekeeper_schema_history'
         and (collation_name <> 'utf8mb4_nopad_bin' or datetime_precision <> 6)
      """;

  @ParameterizedTest
  @CsvSource({
    "1020, CONTENTION",
    "1205, CONTENTION",
    "1213, CONTENTION",
    "3101, CONTENTION",
    "1927, TIMEOUT",
    "3100, TIMEOUT",
    "1969, TIMEOUT",
    "1053, UNAVAILABLE",
    "1290, UNAVAILABLE"
  })
  void errorCodesMapToEnvironmentFailures(int code, EnvironmentFailure expected) {
    assertThat(new MariaDbDialect().environmentFailure(new SQLException("", "HY000", code)))
        .contains(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "OFF, false", "1, true", "ON, true", "NO_LOCK_NO_ADMIN, true"})
  void readOnlyServerIsRecognizedByNumberOrName(String variable, boolean isReadOnly) {
    assertThat(MariaDbDialect.isReadOnly(variable)).isEqualTo(isReadOnly);
  }

  @Test
  void duplicateKeyIsNotAnEnvironmentFailure() {
    assertThat(new MariaDbDialect().environmentFailure(new SQLException("", "23000", 1062)))
        .isEqualTo(Optional.empty());
  }

  @Test
  void textsAreComparedByteForByteAndTimesKeepTheirFractions() {
    try (Database database = TestDatabases.open(TestDatabases.newUrl(DatabaseProduct.MARIADB))) {
      List<String> inexact =
          database
              .jdbi()
              .withHandle(handle -> handle.createQuery(INEXACT_COLUMNS).mapTo(String.class).list());
      assertThat(inexact).isEmpty();
    }
  }
}
