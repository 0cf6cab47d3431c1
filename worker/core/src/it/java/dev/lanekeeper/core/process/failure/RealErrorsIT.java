package dev.lanekeeper.core.process.failure;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.RealErrors;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Classifies the errors of real databases. {@code MySqlIT} does the same on MySQL. */
class RealErrorsIT {
  @ParameterizedTest
  @CsvSource({"H2, h2", "POSTGRESQL, postgresql", "MARIADB, mariadb", "MARIADB, mysql"})
  void errorsAreClassifiedByTheirStateAndCode(DatabaseProduct product, String driver)
      throws SQLException {
    RealErrors.verify(
        product, TestDatabases.newUrl(product).replaceFirst("^jdbc:\\w+", "jdbc:" + driver));
  }
}
