package dev.lanekeeper.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureReportTest {
  @ParameterizedTest
  @CsvSource({"08006, 0, 69", "57P02, 0, 69", "70100, 1927, 69", "42601, 0, 70"})
  void databaseThatFailsDuringACommandIsNoBug(String state, int code, int exitCode) {
    Exception failure = new IllegalStateException(new SQLException("failed", state, code));

    assertThat(new FailureReport(new PrintWriter(new StringWriter())).print(failure, false))
        .isEqualTo(exitCode);
  }
}
