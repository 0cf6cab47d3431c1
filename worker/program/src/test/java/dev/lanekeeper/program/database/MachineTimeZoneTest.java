package dev.lanekeeper.program.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MachineTimeZoneTest {
  private final TimeZone before = TimeZone.getDefault();

  @BeforeEach
  void machineIsInKyiv() {
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Kyiv"));
  }

  @AfterEach
  void restore() {
    TimeZone.setDefault(before);
  }

  @Test
  void olderNameOfTheSameZoneIsUsed() throws SQLException {
    connectToServerThatKnows(Set.of("Europe/Kiev", "UTC"));
    assertThat(TimeZone.getDefault().getID()).isEqualTo("Europe/Kiev");
  }

  @Test
  void utcIsUsedIfTheServerKnowsNoNameOfTheZone() throws SQLException {
    connectToServerThatKnows(Set.of("UTC"));
    assertThat(TimeZone.getDefault().getID()).isEqualTo("UTC");
  }

  @Test
  void otherFailuresLeaveTheZoneAlone() {
    SQLException refused = new SQLException("refused", "08001");
    assertThatThrownBy(() ->
            MachineTimeZone.connect(() -> {
              throw refused;
            }))
        .isSameAs(refused);
    assertThat(TimeZone.getDefault().getID()).isEqualTo("Europe/Kyiv");
  }

  private static void connectToServerThatKnows(Set<String> names) throws SQLException {
    MachineTimeZone.connect(() -> connect(names)).close();
  }

  private static Connection connect(Set<String> names) throws SQLException {
    String name = TimeZone.getDefault().getID();
    if (!names.contains(name)) {
      throw new SQLException(
          "FATAL: invalid value for parameter \"TimeZone\": \"" + name + "\"", "22023");
    }
    return DriverManager.getConnection("jdbc:h2:mem:");
  }
}
