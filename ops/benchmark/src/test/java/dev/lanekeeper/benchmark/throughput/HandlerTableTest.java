package dev.lanekeeper.benchmark.throughput;

import static org.assertj.core.api.Assertions.assertThat;

import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerTableTest {
  private static final String URL = "jdbc:h2:mem:handler-table";

  @ParameterizedTest
  @CsvSource({"a0 b0 a1, 0", "a0 a0, 1", "a0 a2, 1", "a0 b1, 1", "a1 a0, 2"})
  void repeatsGapsAndReorderingAreViolations(String rows, long violations) {
    try (HandlerTable table = new HandlerTable(URL);
        Handle handler = Jdbi.open(URL)) {
      for (String row : rows.split(" ", -1)) {
        handler.execute(
            InsertHandlers.INSERT + InsertHandlers.ROW, row.substring(0, 1), row.substring(1));
      }
      assertThat(table.violations()).isEqualTo(violations);
    }
  }
}
