package dev.lanekeeper.program.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MariaDbConnectorTest {
  @ParameterizedTest
  @CsvSource({
    "11.4.5-MariaDB, false",
    "10.6.0-MariaDB, false",
    "10.5.29-MariaDB-log, true",
    "8.4.3, false",
    "8.0.19, false",
    "8.0.18, true",
    "5.7.44-log, true"
  })
  void serversWithoutSkipLockedAreTooOld(String version, boolean isTooOld) {
    assertThat(MariaDbConnector.isTooOld(version)).isEqualTo(isTooOld);
  }
}
