package dev.lanekeeper.worker.failure;

import dev.lanekeeper.program.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.testing.RealErrors;
import dev.lanekeeper.worker.testing.TestDatabases;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Classifies the errors of real databases. {@code MySqlIT} does the same on MySQL. */
class RealErrorsTest {
  @ParameterizedTest
  @CsvSource({"H2, h2", "POSTGRESQL, postgresql", "MARIADB, mariadb", "MARIADB, mysql"})
  void errorsAreClassifiedByTheirStateAndCode(DatabaseProduct product, String driver)
      throws SQLException {
    RealErrors.verify(
        product, TestDatabases.newUrl(product).replaceFirst("^jdbc:\\w+", "jdbc:" + driver));
  }
}
